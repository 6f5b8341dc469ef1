<?xml version="1.0" encoding="UTF-8"?>
<!-- Builds target/synod.jar for "mvn -Pstart", under the same conditions as run-cluster.sh. -->
<project default="build" xmlns:if="ant:if" xmlns:unless="ant:unless">
  <condition property="is.new">
    <and>
      <available file="${top}/target/lib"/>
      <uptodate targetfile="${launcher.jar}">
        <srcresources>
          <file file="${top}/pom.xml"/>
          <fileset dir="${top}/src" includes="*/pom.xml */src/main/**"/>
          <!-- A deleted file changes only the date of its directory. -->
          <dirset dir="${top}/src" includes="*/src/main/**"/>
        </srcresources>
      </uptodate>
    </and>
  </condition>

  <available property="is.there" file="${launcher.jar}"/>

  <target name="build-if-missing" unless="is.there">
    <antcall target="build"/>
  </target>

  <!-- A JVM whose jar is replaced fails at the next class that it loads. -->
  <target name="check" unless="is.new">
    <java if:set="is.there" taskname="running replicas: none" jar="${launcher.jar}" fork="true"
          resultproperty="runs.code" outputproperty="runs.output">
      <arg value="runs"/>
    </java>
    <condition property="may.build" value="false" else="true">
      <equals arg1="${runs.code}" arg2="0"/>
    </condition>
    <echo unless:true="${may.build}"
          message="the sources are newer than target/synod.jar, which runs: 'mvn -Pstop' first"/>
  </target>

  <target name="build" depends="check" if="${may.build}">
    <echo level="info" message="building target/synod.jar (a first time takes minutes) ..."/>
    <condition property="mvn" value="mvn.cmd" else="mvn"><os family="windows"/></condition>
    <exec executable="${maven.home}/bin/${mvn}" dir="${top}"
          resultproperty="build.code" outputproperty="build.output">
      <env key="JAVA_HOME" value="${java.home}"/>
      <arg value="-Dmaven.repo.local=${settings.localRepository}"/>
      <arg line="-B -q -Pquick -Dlean -pl src/dist -am package"/>
    </exec>
    <fail message="the build failed:${line.separator}${build.output}">
      <condition><isfailure code="${build.code}"/></condition>
    </fail>
    <!-- Maven leaves the jar alone if only its contents' dates changed. -->
    <touch file="${launcher.jar}"/>
    <!-- The launcher builds a fitting simulator when a command needs it. -->
    <delete file="${top}/target/lib/sim/synod-sim.jar" quiet="true"/>
  </target>
</project>
