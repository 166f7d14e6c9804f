import { readdirSync, readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { explain } from '../../../../src/index.ts'

const FOLDER = 'test/cases/what-if'

/** The outcome and the cause that a teaching assistant would give for each changed lesson. */
const CONCLUSIONS = {
  // Chord
  'chord-delayed-ack-gives-second-answer':
    /read of key 14 returns “V14”, but a later answer says “NIL”.*“ack”.*delayed/,
  'chord-join-crash-then-repair': /ring is repaired.*node 44.*node 50.*successor list.*node 58/,
  'chord-join-successor-crashes': /broken, because node 58 crashed.*44 and 50 know no successor other than node 58/,
  'chord-lookup-finger-crashes': /key 54 gets no answer, because node 42 crashed.*not retry/,
  'chord-no-nodes-is-down': /broken, because node 12 crashed.*Node 6.*only the placeholder IDs 13 and 14/,
  'chord-one-node-left': /^Node 19 has not joined, because node 60 crashed/,
  'chord-own-node-joins': /26 has joined, and key 24 moved from node 32 to node 26.*stabilization.*nodes 20 and 32/,

  // HDFS
  'hdfs-balancer-circular-reason':
    /moves 0 blocks.*w1, node w4 and node w5 crashed.*copied 5 blocks to w5 but kept the source/,
  'hdfs-long-timeout-and-drop': /book.txt succeeds after 28.7 s instead of 8.1 s.*not yet marked w5 dead.*w4 waited/,
  'hdfs-no-repair-omitted': /2 blocks have fewer than 3 live replicas, because the namenode.*crashed.*order the copies/,
  'hdfs-read-one-replica': /3rd read of book.txt fails.*w1 crashed.*only replica of blk_1 is on w1/,
  'hdfs-replica-holder-crashes-file-deleted': /re-creates 5 replicas instead of 4.*w5 crashed.*w5 dead/,
  'hdfs-third-replica-crashes':
    /blk_1 is unavailable for 24 s.*w4, node w1 and node w3 crashed.*are on w1, w3 and w4.*until w3 was back/,
  'hdfs-write-last-datanode-crashes': /write.*13.1 s instead of 3.5 s.*w4 crashed.*w3 waited 10.3 s for w4/,
  'hdfs-write-namenode-crashes': /write of book.txt fails, because the namenode crashed.*no reply.*metadata/,

  // Overlays
  'kademlia-replica-crashes': /Key 20 has 1 live replica instead of 2, because node 21 crashed.*node 23/,

  // MapReduce
  'mapreduce-a-message-a-timeout': /54.4 s instead of 4.1 s.*w1 crashed.*input to HDFS took 50.5 s.*3 timeouts/,
  'mapreduce-delay-said-to-save-job': /^The job gives the correct output after 10.8 s\. It counts(?!.*(delay|crash))/,
  'mapreduce-no-combiner': /26 pairs instead of 16.*"rose" gets \[1, 1, 1, 1\] instead of \[1, 3\]/,
  'mapreduce-only-replica-crashes': /job fails.*w2 crashed.*failed 4 times.*file02, which is stored only on w2/,
  'mapreduce-own-text': /13 words.*10 different.*total of "the" is 4.*\[1, 1, 2\] to reducer 2/,
  'mapreduce-partition-blamed-on-crash': /^(?!.*crash)The job fails.*partition separated node w2 from the namenode/,
  'mapreduce-restart-labelled-dead': /^(?!.*dead).*12.3 s instead of 10.1 s.*disk of w3.*map task 2 ran again/,
  'mapreduce-worker-restarts-before-timeout': /13.7 s instead of 10.7 s.*w2 registered again.*map task 1 ran again/,
  'mapreduce-worker-crashes-after-map': /15.2 s instead of 10.1 s.*local disk of w2.*map task 1 ran again on w3/,

  // Mesos
  'mesos-busy-agent-crashes': /96 s instead of 7 s, because S2 crashed.*5 missed reports.*task H2 then ran on S1/,
  'mesos-framework-and-only-agent-crash': /^3 tasks cannot run, because S1 crashed\. /,
  'mesos-locality-short-wait': /task H1 runs on S1 without data locality.*does not wait/,
  'mesos-recovery-said-not-to-matter': /task H2 cannot run.*6 CPUs.*S1, has 4 CPUs/,
  'mesos-shared-agent-crashes': /97 s instead of 7 s, because S1 crashed.*90 s.*tasks H1 and M1 then ran on S2/,
  'mesos-task-too-large': /MPI’s task M1 cannot run.*20 CPU.*one agent.*S3, has 16 CPUs/,
  'mesos-unreported-tasks-counted-twice': /6 tasks have finished.*partition.*4 status updates.*master, and 2 did not/,

  // Paxos and Pregel
  'paxos-one-acceptor-crashes': /red is chosen, because A2 and A3, a majority/,
  'paxos-proposer-crashes-early': /blue is chosen, because P1 crashed. No promise reported a value/,
  'pregel-done-dropped': /maximum 6.*repeated the job from the input.*no “done” from W2/,

  // Quorums
  'quorum-disk-erased-after-reply': /read from N2 and N3 would return v1.*N2 lost its disk.*Only N1 has/,
  'quorum-merkle-repair-omitted': /^2 writes and 2 anti-entropy rounds fail, because node N2 crashed and .* node N1\./,
  'quorum-overlap-w3': /v2 times out.*W = 3.*N3 was lost/,
  'quorum-overwrite-told-as-conflict': /first read times out.*partition.*bob/,
  'quorum-put-second-replica-crashes': /1 of W = 2.*N4 crashed.*N3 refused/,
  'quorum-repair-dropped': /second read returns the latest value V14.*in N4/,
  'quorum-sloppy-fallback-crashes':
    /second read returns NIL.*node d.*crashed.*does not overlap the sloppy write quorum/,

  // Raft
  'raft-majority-down': /No leader can be elected.*crashed.*3 of 5.*S4 reaches only S5/,
  'raft-new-leader-crashes':
    /S2 becomes the leader of term 4.*S5 and node S1 crashed.*split the vote in term 3.*majority/,
  'raft-partition-sounds-protective': /^Client B gets no reply to its read of x, because (node )?B crashed\./,
  'raft-pre-vote-unexplained': /S5 is elected at 270 ms instead of 210 ms, because pre-vote added a round trip/,

  // Spark
  'spark-cached-executor-crashes': /4.3 s instead of 1.6 s.*E1 recomputed the cached partition 1.*lineage/,
  'spark-no-cache': /returns 3 records.*read the file again.*3 tasks.*without cache\(\)/,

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
  'chord-join-crash-then-repair': ['the crash of node 50 | Unavailable keys | 2 | 0'],
  'chord-join-successor-crashes': [
    'the crash of node 58 | Node 50 | Not joined | Joined',
    'the crash of node 58 | Unavailable keys | 4 | 0',
  ],
  'chord-one-node-left': [
    'the crash of node 60 | Ring | Only node 25 | Needs fallback',
    'the crash of node 60 | Invariant “Successor lists skip no live node” | Violated | Not violated',
  ],
  // HDFS
  'hdfs-long-timeout-and-drop': [
    'the loss of the message “pipeline w1 → w3 → w4” from the namenode to the client | Time of write of log.txt | 28.1 s | 8.1 s',
  ],
  'hdfs-no-repair-omitted': ['the crash of the namenode | Live replicas of blk_1 | 2 | 3'],
  'hdfs-replica-holder-crashes-file-deleted': ['the crash of node w5 | Re-replication time | 12.7 s | 3.7 s'],
  'hdfs-write-last-datanode-crashes': ['the crash of node w4 | Replicas re-created | 1 | 0'],
  'hdfs-write-namenode-crashes': ['the crash of the namenode | Read of book.txt | Fails | 32 bytes'],
  // MapReduce
  'mapreduce-partition-blamed-on-crash': [
    'the network partition | Job | Fails | Correct',
    'the network partition | Ends after | 59.6 s (fails) | 10.8 s',
    'the network partition | Map tasks done | 1 of 4 | 4 of 4',
  ],
  // Mesos
  'mesos-recovery-said-not-to-matter': ['the recovery of S2 | Finish time of Hadoop’s task H1 | 26.1 s | 96 s'],
  'mesos-unreported-tasks-counted-twice': ['the network partition | Unreported finished tasks | 6 | 0'],
  // Quorums
  'quorum-merkle-repair-omitted': ['the network partition | Write of h | Times out | Succeeds'],
  // Raft
  'raft-partition-sounds-protective': ['the 2nd network partition | Crashes still tolerated | 0 of 1 | 1 of 1'],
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
