package synod.benchmarks.locks;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.barriers.DistributedBarrier;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.framework.recipes.locks.InterProcessReadWriteLock;
import org.apache.curator.framework.recipes.locks.InterProcessSemaphoreV2;
import org.apache.curator.framework.recipes.nodes.PersistentNode;
import org.apache.curator.retry.RetryNTimes;
import org.apache.zookeeper.CreateMode;

final class CuratorRecipes implements Recipes {
  private static final byte[] VALUE = {'1'};

  private final CuratorFramework client;
  private final InterProcessMutex exclusive;
  private final InterProcessReadWriteLock readWrite;
  private final DistributedBarrier barrier;
  private final int version;

  CuratorRecipes(int port) throws Exception {
    client = CuratorFrameworkFactory.newClient("127.0.0.1:" + port, new RetryNTimes(100, 200));
    client.start();
    exclusive = new InterProcessMutex(client, "/exclusive");
    readWrite = new InterProcessReadWriteLock(client, "/read-write");
    barrier = new DistributedBarrier(client, "/barrier");
    for (String path : List.of("/guard", "/a", "/b")) {
      client.create().idempotent().forPath(path, VALUE);
    }
    version = client.checkExists().forPath("/guard").getVersion();
  }

  @Override
  public Step lock() throws Exception {
    return lock(exclusive);
  }

  @Override
  public Step acquirePermit(String semaphore) throws Exception {
    return new InterProcessSemaphoreV2(client, "/" + semaphore, PERMITS).acquire()::close;
  }

  @Override
  public Step lockToRead() throws Exception {
    return lock(readWrite.readLock());
  }

  @Override
  public Step lockToWrite() throws Exception {
    return lock(readWrite.writeLock());
  }

  private static Step lock(InterProcessMutex lock) throws Exception {
    lock.acquire();
    return lock::release;
  }

  @Override
  public Step register() throws Exception {
    PersistentNode node = new PersistentNode(client, CreateMode.EPHEMERAL, false, "/node", VALUE);
    node.start();
    if (!node.waitForInitialCreate(1, TimeUnit.MINUTES)) {
      throw new TimeoutException("the node was not created");
    }
    return node::close;
  }

  @Override
  public Step setBarrier() throws Exception {
    barrier.setBarrier();
    return barrier::removeBarrier;
  }

  /** A read of ZooKeeper may be stale, and the benchmark needs a waiter that waits. */
  @Override
  public void awaitBarrier() throws Exception {
    client.getZookeeperClient().getZooKeeper().sync("/barrier");
    barrier.waitOnBarrier();
  }

  @Override
  public void writeIfUnchanged() throws Exception {
    client
        .transaction()
        .forOperations(
            client.transactionOp().check().withVersion(version).forPath("/guard"),
            client.transactionOp().setData().forPath("/a", VALUE),
            client.transactionOp().setData().forPath("/b", VALUE));
  }

  @Override
  public void close() {
    client.close();
  }
}
