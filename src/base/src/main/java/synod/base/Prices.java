package synod.base;

/**
 * The prices and quotas of one {@link Level}. They decide which commands are refused or deferred,
 * and in which slot an expired key goes, so they are part of the checksums.
 *
 * <p>A price is a convention, and need not follow the code that it was measured with. To change
 * one, use {@link #since} with the level that is not released yet.
 */
public record Prices(Quotas quotas, Heap heap, Steps steps, Scripts scripts, Credit credit) {
  static Prices of(int level) {
    return new Prices(
        Quotas.of(level), Heap.of(level), Steps.of(level), Scripts.of(level), Credit.of(level));
  }

  private static int since(int level, int first, int value, int before) {
    return level >= first ? value : before;
  }

  /**
   * How much a slot does of work that it can leave to later slots, and how much it keeps.
   *
   * @param expiredKeys small expired keys that a slot removes, and one more for each command
   * @param expiredKeyBytes a smaller expired key counts as so large
   * @param expiredFields the same for the fields of hashes
   * @param expiredFieldBytes a smaller expired field counts as so large
   * @param expiredPerChanged expired fields that a command removes for each that it changes
   * @param flushedBytes bytes of the keys of flushed databases that a slot deletes
   * @param flushedKeyBytes a smaller one of these counts as so large
   * @param garbage elements of deleted keys that a slot deletes
   * @param garbageKeysPerExtra it deletes one more for so many such keys, so no load outruns it
   * @param garbageNameBytes so many bytes of a name count as one more element
   * @param garbagePerWritten bytes of them that a command deletes for each byte that it writes
   * @param repackedElements elements of earlier levels that a slot packs
   * @param expiredSessions sessions past their deadline that a slot removes
   * @param stepsOfSlot after so many steps, a slot gives each gateway only a share
   * @param stepsOfGateway that share
   * @param answerBytes after so many bytes of answers, a large one is the last of its gateway
   * @param stepsOfPatterns steps after which a message is compared with no more patterns
   * @param stepsOfClaim steps of {@code XCLAIM}, unless the limit of a command is higher
   * @param itemsAtOnce a command with more items runs in parts
   * @param nearBits fields of {@code BITFIELD} that are so near on average share one copy
   * @param missingKeys missing keys whose watching the state remembers
   * @param cursors cursors of scripts and transactions whose names the state remembers
   * @param cursorNameBytes it remembers no longer name
   * @param scripts scripts of {@code EVAL} that stay, with the default limit of code
   * @param compiledBytes compiled scripts for which a slot pays only once
   */
  public record Quotas(
      int expiredKeys,
      long expiredKeyBytes,
      int expiredFields,
      int expiredFieldBytes,
      int expiredPerChanged,
      long flushedBytes,
      long flushedKeyBytes,
      int garbage,
      int garbageKeysPerExtra,
      int garbageNameBytes,
      int garbagePerWritten,
      int repackedElements,
      int expiredSessions,
      long stepsOfSlot,
      long stepsOfGateway,
      int answerBytes,
      long stepsOfPatterns,
      long stepsOfClaim,
      int itemsAtOnce,
      long nearBits,
      int missingKeys,
      int cursors,
      int cursorNameBytes,
      int scripts,
      long compiledBytes) {
    private static Quotas of(int level) {
      return new Quotas(
          /* expiredKeys= */ 256,
          /* expiredKeyBytes= */ 16 << 10,
          /* expiredFields= */ 2048,
          /* expiredFieldBytes= */ 1024,
          /* expiredPerChanged= */ 2,
          /* flushedBytes= */ 4 << 20,
          /* flushedKeyBytes= */ 1024,
          /* garbage= */ 1000,
          /* garbageKeysPerExtra= */ 4,
          /* garbageNameBytes= */ 4096,
          /* garbagePerWritten= */ 2,
          /* repackedElements= */ since(level, 14, 2048, 0),
          /* expiredSessions= */ 8,
          /* stepsOfSlot= */ 5_000_000,
          /* stepsOfGateway= */ 625_000,
          /* answerBytes= */ since(level, 9, 2 << 20, 0),
          /* stepsOfPatterns= */ 1_000_000,
          /* stepsOfClaim= */ 10_000_000,
          /* itemsAtOnce= */ since(level, 8, 4096, Integer.MAX_VALUE),
          /* nearBits= */ level >= 9 ? 8192 : 1L << 33,
          /* missingKeys= */ 16_384,
          /* cursors= */ since(level, 9, 16_384, 0),
          /* cursorNameBytes= */ since(level, 9, 256, 0),
          /* scripts= */ 500,
          /* compiledBytes= */ 4 << 20);
    }
  }

  /**
   * The bytes that a slot is charged beside the lengths of its keys, values and replies.
   *
   * @param record a key that a slot reads; below level 9 also an element that it writes, or a new
   *     range of changes
   * @param change each change of a key, and each reply, message or notice, until its command ends
   * @param changedKey more for each key that a command has changed, until it ends
   * @param oldRecord each change of an element or a range, until its command ends
   * @param undoAction below level 9, instead of the last three: each action that can undo a command
   * @param flush each deletion of all keys, until its command ends
   * @param event a message, or the notice of a changed key, until the slot ends
   * @param replyItem an item of a reply
   * @param gatheredItem an item that a command holds while it works
   * @param scoredItem the same for a member with a score, which it sorts or indexes
   * @param unpackedItem the same for an element that {@code RESTORE} reads
   * @param element a small element that it copies, or that {@code MEMORY USAGE} counts below level
   *     10
   * @param longName the removal of an element with a longer name pays for copies of it
   * @param copiesOfName so many
   * @param smallCommand a command up to this size may use an eighth more than the room of the slot
   * @param creditPerRemoved the room grows by so much for each byte that the slot removes
   * @param leftForQueues what the state and a slot leave to queues, beside a quarter of the heap
   * @param minRoom the room of a slot, however full the heap is
   * @param part a command that runs in parts makes a checkpoint when its changes take so much
   * @param copiedPerItem the room that each item of such a command needs
   * @param longString a record of this size is changed in place from its second change in a slot
   * @param largeString a script or a transaction keeps as few copies of such a record as it can
   * @param smallHeap only a larger heap has a {@link #scale} below its size; none below level 9
   */
  public record Heap(
      int record,
      int change,
      int changedKey,
      int oldRecord,
      int undoAction,
      int flush,
      int event,
      int replyItem,
      int gatheredItem,
      int scoredItem,
      int unpackedItem,
      int element,
      int longName,
      int copiesOfName,
      int smallCommand,
      int creditPerRemoved,
      long leftForQueues,
      long minRoom,
      long part,
      long copiedPerItem,
      int longString,
      int largeString,
      long smallHeap) {
    private static Heap of(int level) {
      return new Heap(
          /* record= */ 160,
          /* change= */ since(level, 9, 40, 0),
          /* changedKey= */ since(level, 9, 80, 0),
          /* oldRecord= */ since(level, 9, 104, 0),
          /* undoAction= */ since(level, 9, 0, 40),
          /* flush= */ since(level, 10, 2048, 0),
          /* event= */ 96,
          /* replyItem= */ since(level, 8, 32, 8),
          /* gatheredItem= */ 64,
          /* scoredItem= */ since(level, 14, 128, 64),
          /* unpackedItem= */ since(level, 14, 128, 0),
          /* element= */ 64,
          /* longName= */ 4096,
          /* copiesOfName= */ 5,
          /* smallCommand= */ 4096,
          /* creditPerRemoved= */ 4,
          /* leftForQueues= */ 64 << 20,
          /* minRoom= */ 24 << 20,
          /* part= */ 512 << 10,
          /* copiedPerItem= */ 8 << 10,
          /* longString= */ since(level, 9, 256, 0),
          /* largeString= */ since(level, 9, 1 << 20, 0),
          /* smallHeap= */ level >= 9 ? 1L << 30 : 1L << 60);
    }

    public long roomOfSlot(long heap, long state) {
      long left = heap - scale(heap, state) / 4 - leftForQueues - state - ofSnapshot(heap, state);
      return Math.max(minRoom, Math.min(heap / 2, left));
    }

    /** A snapshot that is being written keeps a copy of the records that change meanwhile. */
    public long ofSnapshot(long heap, long state) {
      return heap <= smallHeap ? state / 2 : Math.min(state / 2, scale(heap, state) / 5);
    }

    /**
     * The size of which all parts but the state are shares. It is the heap until the state takes
     * two fifths of it. In a large heap it then shrinks with what the state leaves.
     */
    public long scale(long heap, long state) {
      long left = heap - state;
      return heap <= smallHeap || left >= heap / 5 * 3
          ? heap
          : Math.max(Math.max(smallHeap, heap / 3), left / 3 * 5);
    }
  }

  /**
   * The steps that commands are charged. A step takes about 20 ns.
   *
   * @param call a command within a script or a transaction
   * @param argument each argument of it
   * @param argumentBytesPerStep its bytes
   * @param freePerArgument what a transaction may do beyond its limit for each argument
   * @param search finding or changing an element
   * @param visit each element of a scan
   * @param copiedBytesPerStep bytes of keys and elements that are read or written
   * @param packedBytesPerStep bytes of a packed collection that is written
   * @param packedPerStep elements that a search passes in a packed collection
   * @param changedKey each key of the slot, for a scan below level 8
   * @param newRecord a record of an element that is stored with its whole leaf
   * @param sortedName its name, if the names come in another order
   * @param limitsToStore a command that stores a collection gets so many times the limit
   * @param copiedElement an element of {@code COPY} below level 14
   * @param restoredElement an element that {@code RESTORE} stores
   * @param restoredAlone the same for an entry of a stream, or in a hash with times
   * @param unpackedElement an element that it reads
   * @param unpackedBytesPerStep bytes that it unpacks
   * @param limitPerUnpacked it reads one element for so many steps of the limit
   * @param limitPerSearched the same for a search in a list
   * @param database a database that gets other keys as a whole
   * @param function a function that is listed, added or deleted
   * @param libraryBytesPerStep the text of a library
   * @param comparedPerStep bytes that are compared with the patterns of subscribers
   * @param matchedPerStep bytes that a pattern may compare for each step of the limit
   * @param addedMember a member that a sorted set gets
   * @param storedMember the same if the set is the result of a command
   * @param gatheredMember a member in an operation on sorted sets
   * @param randomMember a member that is chosen by chance
   * @param comparison a comparison in sorting
   * @param sortedNumber a number that {@code SORT} parses
   * @param sortedStored an item that it stores
   * @param sortedKey a key that it looks up
   * @param sortedKeyBytesPerStep the name of that key
   * @param pairsPerStep pairs of bytes in {@code LCS}
   * @param bitmapBytesPerStep bytes in {@code BITOP}
   * @param bitfield an operation of {@code BITFIELD}
   * @param distance a distance between two places
   * @param positionText the coordinates of a place as text
   * @param registers a pass over all registers of a HyperLogLog
   * @param describedRun a byte of a sparse one in {@code PFDEBUG}
   * @param runsPerStep bytes of a sparse one in a change
   * @param testedElement an element of {@code PFSELFTEST}
   * @param hashedBytesPerStep bytes of an element of {@code PFADD}
   * @param streamArgument a field or value of an entry of a stream
   */
  public record Steps(
      int call,
      int argument,
      int argumentBytesPerStep,
      int freePerArgument,
      int search,
      int visit,
      int copiedBytesPerStep,
      int packedBytesPerStep,
      int packedPerStep,
      int changedKey,
      int newRecord,
      int sortedName,
      int limitsToStore,
      int copiedElement,
      int restoredElement,
      int restoredAlone,
      int unpackedElement,
      int unpackedBytesPerStep,
      int limitPerUnpacked,
      int limitPerSearched,
      int database,
      int function,
      int libraryBytesPerStep,
      int comparedPerStep,
      int matchedPerStep,
      int addedMember,
      int storedMember,
      int gatheredMember,
      int randomMember,
      long comparison,
      int sortedNumber,
      int sortedStored,
      int sortedKey,
      int sortedKeyBytesPerStep,
      int pairsPerStep,
      int bitmapBytesPerStep,
      int bitfield,
      int distance,
      int positionText,
      int registers,
      int describedRun,
      int runsPerStep,
      int testedElement,
      int hashedBytesPerStep,
      int streamArgument) {
    private static Steps of(int level) {
      return new Steps(
          /* call= */ 150,
          /* argument= */ 20,
          /* argumentBytesPerStep= */ 16,
          /* freePerArgument= */ since(level, 8, 200, 0),
          /* search= */ 25,
          /* visit= */ 6,
          /* copiedBytesPerStep= */ 64,
          /* packedBytesPerStep= */ since(level, 14, 256, 0),
          /* packedPerStep= */ since(level, 14, 4, 0),
          /* changedKey= */ 8,
          /* newRecord= */ since(level, 14, 4, 0),
          /* sortedName= */ since(level, 14, 8, 0),
          /* limitsToStore= */ since(level, 14, 5, 1),
          /* copiedElement= */ 50,
          /* restoredElement= */ since(level, 14, 4, 150),
          /* restoredAlone= */ since(level, 14, 30, 150),
          /* unpackedElement= */ 20,
          /* unpackedBytesPerStep= */ 16,
          /* limitPerUnpacked= */ since(level, 14, 10, 50),
          /* limitPerSearched= */ 5,
          /* database= */ 150,
          /* function= */ 20,
          /* libraryBytesPerStep= */ 8,
          /* comparedPerStep= */ 8,
          /* matchedPerStep= */ 2,
          /* addedMember= */ since(level, 5, 150, 0),
          /* storedMember= */ since(level, 14, 6, since(level, 5, 150, 0)),
          /* gatheredMember= */ 10,
          /* randomMember= */ 6,
          /* comparison= */ 2,
          /* sortedNumber= */ 30,
          /* sortedStored= */ since(level, 14, 2, 50),
          /* sortedKey= */ 40,
          /* sortedKeyBytesPerStep= */ 16,
          /* pairsPerStep= */ 5,
          /* bitmapBytesPerStep= */ 64,
          /* bitfield= */ 20,
          /* distance= */ 30,
          /* positionText= */ 150,
          /* registers= */ 2000,
          /* describedRun= */ 4,
          /* runsPerStep= */ 8,
          /* testedElement= */ 5,
          /* hashedBytesPerStep= */ 64,
          /* streamArgument= */ 2);
    }
  }

  /**
   * What a script gets beyond the limits of a command. At level 10 it earns that by the steps that
   * its arguments and its commands take.
   *
   * @param steps the steps that it earns for each of them. It may then compare each item of a reply
   *     with each other one
   * @param bytes the memory that it earns for each of them
   * @param times it gets at most so many times the limit of a command. By default that is as many
   *     steps as Valkey does in five seconds
   * @param heapPerByte the room of the slot that a borrowed byte takes. The objects of small items
   *     are so much larger than their price
   * @param minLoan it borrows at least so many bytes at once
   * @param maxReplyBytes borrowing makes no reply larger, since it may become one array
   */
  public record Credit(
      int steps, int bytes, int times, int heapPerByte, int minLoan, int maxReplyBytes) {
    private static Credit of(int level) {
      return new Credit(
          /* steps= */ since(level, 10, 10_000, 0),
          /* bytes= */ since(level, 10, 256, 0),
          /* times= */ since(level, 10, 100, 1),
          /* heapPerByte= */ since(level, 10, 3, 0),
          /* minLoan= */ since(level, 10, 256 << 10, 0),
          /* maxReplyBytes= */ since(level, 10, 1 << 30, 0));
    }
  }

  /**
   * What a script is charged: in bytes where the name ends so, else in steps.
   *
   * @param tableBytes a table
   * @param itemBytes a place in its list
   * @param entryBytes a place for another key
   * @param functionBytes a function
   * @param stringBytes a string, beside its length
   * @param replyBytes an item of a reply, beside its length
   * @param codeBytes each byte that {@code loadstring} compiles
   * @param nodeBytes a node of a compiled script
   * @param registrationBytes a function that a library registers
   * @param registration the same in steps
   * @param compilation a call of {@code loadstring}
   * @param token a token that is compiled
   * @param tokenBytesPerStep its bytes
   * @param namesPerStep local names that the compiler compares
   * @param error an error that is caught
   * @param replyItem an item of a reply
   * @param serverCall a command about the server
   * @param serverArgument each argument of it
   * @param serverBytesPerStep its bytes
   * @param hash a call of {@code redis.sha1hex}
   * @param hashedBytesPerStep its bytes
   * @param stringBytesPerStep bytes in a function of {@code string}
   * @param match an attempt to match a pattern
   * @param conversion a conversion of {@code string.format}
   * @param description {@code tostring} of a table or function
   * @param link each table in a chain of metatables
   * @param exchange an exchange in {@code table.sort}
   * @param border the length of a table with holes
   * @param holesPerStep holes that a traversal passes
   * @param freeProbes keys with nearly the same hash that are compared without a step
   * @param unusualNumber a number in JSON that is not plain
   * @param coroutineBytes a coroutine, and each entry or value on its stack while it is suspended
   * @param walk an entry of that stack, and each operand of a node with a call in a coroutine
   * @param garbageBytes a loop that has allocated less looks for no garbage
   * @param garbageShare nor does one that has allocated less than this part of the run's memory
   * @param tracedPerStep values that it visits when it does
   */
  public record Scripts(
      int tableBytes,
      int itemBytes,
      int entryBytes,
      int functionBytes,
      int stringBytes,
      int replyBytes,
      int codeBytes,
      int nodeBytes,
      int registrationBytes,
      int registration,
      int compilation,
      int token,
      int tokenBytesPerStep,
      int namesPerStep,
      int error,
      int replyItem,
      int serverCall,
      int serverArgument,
      int serverBytesPerStep,
      int hash,
      int hashedBytesPerStep,
      int stringBytesPerStep,
      int match,
      int conversion,
      int description,
      int link,
      int exchange,
      int border,
      int holesPerStep,
      int freeProbes,
      int unusualNumber,
      int coroutineBytes,
      int walk,
      int garbageBytes,
      int garbageShare,
      int tracedPerStep) {
    private static Scripts of(int level) {
      return new Scripts(
          /* tableBytes= */ 64,
          /* itemBytes= */ 8,
          /* entryBytes= */ 48,
          /* functionBytes= */ 64,
          /* stringBytes= */ 32,
          /* replyBytes= */ 32,
          /* codeBytes= */ 32,
          /* nodeBytes= */ 120,
          /* registrationBytes= */ 256,
          /* registration= */ 200,
          /* compilation= */ 70,
          /* token= */ 10,
          /* tokenBytesPerStep= */ 4,
          /* namesPerStep= */ 16,
          /* error= */ 40,
          /* replyItem= */ 8,
          /* serverCall= */ 300,
          /* serverArgument= */ 20,
          /* serverBytesPerStep= */ 16,
          /* hash= */ 150,
          /* hashedBytesPerStep= */ 16,
          /* stringBytesPerStep= */ 16,
          /* match= */ 5,
          /* conversion= */ 5,
          /* description= */ 15,
          /* link= */ 4,
          /* exchange= */ 2,
          /* border= */ 8,
          /* holesPerStep= */ 8,
          /* freeProbes= */ 8,
          /* unusualNumber= */ 40,
          /* coroutineBytes= */ since(level, 9, 96, 0),
          /* walk= */ since(level, 9, 2, 0),
          /* garbageBytes= */ since(level, 10, 2 << 20, 0),
          /* garbageShare= */ since(level, 10, 4, 1),
          /* tracedPerStep= */ since(level, 10, 4, 1));
    }
  }
}
