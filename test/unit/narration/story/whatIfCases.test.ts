import { readdirSync, readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { explain } from '../../../../src/index.ts'

const FOLDER = 'test/cases/what-if'

/** The outcome and the cause that a teaching assistant would give for each changed lesson. */
const CONCLUSIONS = {
  // Chord
  'chord-delayed-ack-gives-second-answer':
    /read of key 14 returns “V14”, but a later answer says “NIL”.*“ack”.*delayed/,
  'chord-join-crash-then-repair': /^Keys 46 and 48 have no live replica and cannot be read, because node 50 crashed\.$/,
  'chord-join-successor-crashes':
    /^Keys 46, 48, 53 and 55 have no live replica and cannot be read, because node 58 crashed\. Node 50 has not finished joining\. The ring is broken: nodes 44 and 50 have no live successor\.$/,
  'chord-lookup-finger-crashes': /key 54 gets no answer, because node 42 crashed.*not retry/,
  'chord-no-nodes-is-down':
    /^Node 6 has not finished joining, because node 12 crashed\. The ring is broken: node 6 has no live successor\.$/,
  'chord-one-node-left': /^The ring has only node 25, because nodes 60, 31 and 19 crashed\.$/,
  'chord-own-node-joins':
    /^Node 26 has joined, and key 24 moved from node 32 to node 26, because nodes 26 and 20 ran stabilize\(\)\.$/,
  'chord-share-of-lookups': /^The lookup of key 60 gets no answer, because node 45 crashed/,
  'chord-two-joins': /keys 34 and 38 end on node 40, and key 42 ends on node 42/,
  'chord-unreadable-keys-counted-available': /^Keys 46 and 48 cannot be read, .* separated nodes 8, 20, 32 and 58 from/,

  // HDFS
  'hdfs-partition-names-only-w5': /partition separated nodes w3 and w5 from the other nodes/,
  'hdfs-second-read-called-first': /^The 2nd read of book.txt never starts, because node w2 crashed/,
  'hdfs-balancer-circular-reason':
    /^The balancer moves 0 blocks, because nodes w1, w4 and w5 crashed\. The balancer copied 5 blocks to w5 but kept the source replicas, as too few replicas were live\.$/,
  'hdfs-long-timeout-and-drop':
    /^The write of book\.txt succeeds after 28\.7 s instead of 8\.1 s, because of the setting “a timeout of 20 s”\. Node w4 waited 21\.3 s for w5 and then ended the pipeline with fewer replicas\.$/,
  'hdfs-no-repair-omitted':
    /^The deletion of log\.txt fails, because the namenode crashed\. The client got no reply from the namenode\. No file can be read\.$/,
  'hdfs-read-one-replica': /3rd read of book.txt fails.*w1 crashed.*only replica of blk_1 is on w1/,
  'hdfs-replica-holder-crashes-file-deleted': /re-creates 5 replicas instead of 4.*w5 crashed.*w5 dead/,
  'hdfs-third-replica-crashes': /^Block blk_1 had no live replica for 24 s, because nodes w4, w1 and w3 crashed\.$/,
  'hdfs-write-last-datanode-crashes': /write.*13.1 s instead of 3.5 s.*w4 crashed.*w3 waited 10.3 s for w4/,
  'hdfs-write-namenode-crashes':
    /^The write of book\.txt fails, because the namenode crashed\. The writer on w1 got no reply from the namenode\. The read of book\.txt fails\.$/,

  // Overlays
  'kademlia-replica-crashes': /^Key 20 has 1 live replica instead of 2, because node 21 crashed\.$/,

  // MapReduce
  'mapreduce-a-message-a-timeout': /54.4 s instead of 4.1 s.*w1 crashed.*input to HDFS took 50.5 s.*3 timeouts/,
  'mapreduce-delay-said-to-save-job': /^Your 3 changes together alter no value in the table\.$/,
  'mapreduce-no-combiner':
    /^The reducers receive 26 pairs instead of 16, because of the setting “no combiner”\. Reduce got \[1, 1, 1, 1\] instead of \[1, 3\] for "rose"\.$/,
  'mapreduce-only-replica-crashes': /job fails.*w2 crashed.*failed 4 times.*file02, which is stored only on w2/,
  'mapreduce-own-text': /13 words.*10 different.*total of "the" is 4.*\[1, 1, 2\] to reducer 2/,
  'mapreduce-partition-blamed-on-crash':
    /^The job fails, because the network partition separated the client, the master and node w2 from the other nodes\. Map task 3 failed 4 times\. In the last attempt, w2 got no reply from the namenode\.$/,
  'mapreduce-restart-labelled-dead': /^(?!.*dead).*12.3 s instead of 10.1 s.*disk of w3.*map task 2 ran again/,
  'mapreduce-worker-restarts-before-timeout': /13.7 s instead of 10.7 s.*w2 registered again.*map task 1 ran again/,
  'mapreduce-worker-crashes-after-map': /15.2 s instead of 10.1 s.*local disk of w2.*map task 1 ran again on w3/,

  // Mesos
  'mesos-column-also-removes-delay': /45 s instead of 30 s, because the message “run\(M2\)” [^.]* was delayed\./,
  'mesos-busy-agent-crashes': /96 s instead of 7 s, because S2 crashed.*5 missed reports.*task H2 then ran on S1/,
  'mesos-framework-and-only-agent-crash':
    /^3 tasks cannot run, because S1 crashed\. Torch does not learn that task T1 has finished, because Torch crashed\.$/,
  'mesos-locality-short-wait':
    /^Hadoop’s task H1 runs on S1 without data locality, because of the setting “Hadoop waiting 0 s for data locality”\. Task H1 started on S1 at 1 s instead of on S2 at 5 s\.$/,
  'mesos-recovery-said-not-to-matter':
    /^Hadoop’s task H2 cannot run: it fits on no agent, because of the setting “6 CPUs for task H2”\. Hadoop’s task H1 is launched again, because the message “H1: finished” from S2 to the master was lost and S2 crashed\.$/,
  'mesos-shared-agent-crashes': /97 s instead of 7 s, because S1 crashed.*90 s.*tasks H1 and M1 then ran on S2/,
  'mesos-task-too-large':
    /^MPI’s task M1 cannot run: it fits on no agent, because of the setting “20 CPUs for task M1”\.$/,
  'mesos-unreported-tasks-counted-twice':
    /^The frameworks do not learn that 6 tasks have finished, because the network partition separated the master, S1 and S2 from the other nodes\.$/,

  // Paxos and Pregel
  'paxos-one-acceptor-crashes': /red is chosen, because A2 and A3, a majority/,
  'paxos-proposer-crashes-early': /blue is chosen, because P1 crashed. No promise reported a value/,
  'pregel-done-dropped': /maximum 6.*repeated the job from the input.*no “done” from W2/,

  // Quorums
  'quorum-disk-erased-after-reply':
    /^No read was stale, but a new read from N2 and N3 would return v1 instead of v2, because node N2 lost its disk and the message “v2” from the writer to node N3 was lost\.$/,
  'quorum-merkle-repair-omitted': /^2 writes and 2 anti-entropy rounds fail, because node N2 crashed and .* node N1\./,
  'quorum-overlap-w3':
    /^The write of v2 times out with 2 of W = 3 acknowledgments, because a message “v2” was lost and because of the setting “W = 3”\. The writer got no acknowledgment from N3 in time\.$/,
  'quorum-overwrite-told-as-conflict':
    /^Reads now tolerate only 1 failure instead of 2, because node N4 crashed\. As before, the first read times out with 2 of R = 3 responses\.$/,
  'quorum-put-second-replica-crashes': /1 of W = 2.*N4 crashed.*N3 refused/,
  'quorum-repair-dropped': /^The loss of the message “V14” from the reader to node N3 alters no value in the table\.$/,
  'quorum-sloppy-fallback-crashes':
    /^The second read returns NIL instead of 1, because nodes d, a and c crashed\. The read quorum \(a and c\) does not overlap the sloppy write quorum \(b and d\)\.$/,

  // Raft
  'raft-catch-up-without-falling-behind': /^Your 3 changes together alter no value in the table\.$/,
  'raft-partition-after-election-blamed': /^Leader N2 has a majority, but one more crash would stop all commits/,
  'raft-majority-down':
    /^No leader can be elected: no server reaches a majority, because nodes S2, S3 and S1 crashed\.$/,
  'raft-new-leader-crashes':
    /^S2 becomes the leader of term 4, because nodes S5 and S1 crashed\. Candidates S2 and S3 split the vote in term 3, and S2 then won a majority of the votes\.$/,
  'raft-partition-sounds-protective':
    /^Client B gets no reply to its 2nd read of x, because client B crashed\. Leader S1 completed the request, but the client never received the reply\.$/,
  'raft-pre-vote-unexplained':
    /^S5 is elected at 270 ms instead of 210 ms, because of the setting “pre-vote”\. Pre-vote added a round trip before each election\.$/,

  // Spark
  'spark-cached-executor-crashes': /4.3 s instead of 1.6 s.*E1 recomputed the cached partition 1.*lineage/,
  'spark-no-cache':
    /^The last action collect\(\) returns 3 records\. Spark read the file again and ran 3 tasks that recomputed the RDD “causes”\.$/,

  // Tiers
  'tiers-database-crashes': /u3 gets page 99 without its content after 604 ms, because the database crashed/,
  'tiers-index-crashes-and-recovers': /u3 gets page 1, because the index recovered.*2b and 2a.*from the database/,

  // Two-phase commit
  'two-phase-commit-coordinator-crashes': /P1, P2 and P3 are blocked, because C crashed. C never decided/,
  'two-phase-commit-vote-dropped': /aborts, because .*“yes” from P3 to C was lost.*timed out without the vote of P3/,
  'two-phase-commit-aborts-or-aborts': /aborts, because P2 crashed.*timed out without the vote of P2/,
}

/** Rows of the table that a case must have, as "change | measure | value | value without the change". */
const DIFFERENCES = {
  // Chord
  'chord-delayed-ack-gives-second-answer': [
    'the delay of the message “ack” from node 32 to node 8 | Extra answers to the 2nd read of key 14 | NIL | 0',
  ],
  'chord-join-crash-then-repair': ['the crash of node 50 | Unreadable keys | 2 | 0'],
  'chord-join-successor-crashes': [
    'the crash of node 58 | Node 50 | Still joining | Joined',
    'the crash of node 58 | Unreadable keys | 4 | 0',
  ],
  'chord-share-of-lookups': ['the crash of node 45 | Successful lookups | 68.6% | 100%'],
  'chord-one-node-left': [
    'the crash of node 60 | Ring | Only node 25 | Kept by successor lists',
    'the crash of node 60 | Invariant “Successor lists skip no live node” | Violated | Not violated',
  ],
  // HDFS
  'hdfs-long-timeout-and-drop': [
    'the loss of the message “pipeline w1 → w3 → w4” from the namenode to the client | Time of write of log.txt | 28.1 s | 8.1 s',
  ],
  'hdfs-no-repair-omitted': ['the crash of the namenode | Live replicas of blk_1 | 2 | 3'],
  'hdfs-replica-holder-crashes-file-deleted': ['the crash of node w5 | Longest re-replication | 12.7 s | 3.7 s'],
  'hdfs-write-last-datanode-crashes': ['the crash of node w4 | Replicas re-created | 1 | 0'],
  'hdfs-write-namenode-crashes': ['the crash of the namenode | Read of book.txt | Fails | Returns 32 bytes'],
  // MapReduce
  'mapreduce-partition-blamed-on-crash': [
    'the network partition | Job | Fails | Gives the correct output',
    'the network partition | The job ends after | 59.6 s, as a failure | 10.8 s',
    'the network partition | Map tasks reported done | 1 of 4 | 4 of 4',
  ],
  // Mesos
  'mesos-recovery-said-not-to-matter': ['the recovery of S2 | Finish time of Hadoop’s task H1 | 26.1 s | 96 s'],
  'mesos-unreported-tasks-counted-twice': ['the network partition | Finished tasks not reported | 6 | 0'],
  // Quorums
  'quorum-merkle-repair-omitted': ['the network partition | Write of h | Times out | Succeeds'],
  // Raft
  'raft-partition-sounds-protective': ['the 2nd network partition | Crashes still tolerated | 0 | 1'],
  'tiers-database-crashes': ['the crash of the database | Index rebuild | Not finished | Finished'],
  // Two-phase commit
  'two-phase-commit-aborts-or-aborts': ['the crash of P2 | Invariant Agreement | Not violated | Violated'],
  // Pregel
  'pregel-done-dropped': ['the loss of the message “done” from W2 to M | Last state change | 600 ms | 460 ms'],
}

test.each(readdirSync(FOLDER))('%s ends with its outcome and its cause', async (file) => {
  const name = file.replace('.json', '')
  const { conclusion, causes } = await explain(readFileSync(`${FOLDER}/${file}`, 'utf8'))
  const rows = causes.flatMap(({ change, differences }) =>
    differences.map(({ measure, value, without }) => [change, measure, value, without].join(' | ')),
  )
  expect(conclusion).toMatch(CONCLUSIONS[name])
  expect(rows).toEqual(expect.arrayContaining(DIFFERENCES[name] ?? []))
})
