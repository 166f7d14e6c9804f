// One annotated picture for each topic, taken from the topic's first lesson.
import { open, openAsUser, showPanel, waitUntilReady } from '../../e2e/support/fixtures.ts'
import { goToEnd, openKeyStep } from './navigation.ts'
import { inFigure, inMain, type Picture } from './picture.ts'

export const TOPIC_PICTURES: readonly Picture[] = [
  {
    name: 'quorums',
    show: async (page) => {
      await openAsUser(page, '#/quorum/quorum-put-at-3-get-at-3')
      await goToEnd(page)
      await showPanel(page, 'State', 'Sizes')
    },
    callouts: [
      {
        target: inFigure('[data-node="writer"]'),
        side: 'left',
        legend:
          'The write of v2 reached only replicas N1, N2 and N3. It succeeded, because these three replicas form a write quorum (the upper, purple area).',
      },
      {
        target: inFigure('[data-grip="read"]'),
        side: 'below',
        legend:
          'The read quorum (the lower, blue area) is N3, N4 and N5. Replica N4 has the old value v1, and replica N5 has no value.',
      },
      {
        target: inFigure('[data-node="N3"]'),
        side: 'left',
        legend: 'Replica N3 is in both quorums, so the read returns the newest value, v2.',
      },
      {
        target: inMain('[data-overlaps]'),
        side: 'left',
        legend:
          'The sliders set the number of replicas (N) and the two quorum sizes (W and R). Here W + R > N, so every read quorum overlaps every write quorum.',
      },
    ],
  },
  {
    name: 'chord',
    show: async (page) => {
      await open(page, '#/chord/chord-join-50/11')
      await showPanel(page, 'Code')
    },
    callouts: [
      {
        target: inFigure('[data-node="15"]'),
        side: 'right',
        legend:
          'Nodes (circles) and keys (diamonds) lie on one ring of identifiers. Each key belongs to the first node at or after it, clockwise.',
      },
      {
        target: inFigure('[data-card="58"]'),
        side: 'right',
        legend:
          'Node 50 is joining the ring. Node 58 changes its predecessor from 44 to 50, because 50 lies between 44 and 58.',
      },
      {
        target: inFigure('[data-message][data-tone="told"]'),
        side: 'right',
        legend: 'Node 58 sends keys 46 and 48 to node 50, their new owner. No other key has to move.',
      },
      {
        target: inFigure('[data-card="44"]'),
        side: 'right',
        legend: 'Node 44 still has node 58 as its successor. It learns about node 50 only when it runs `stabilize()`.',
      },
      {
        target: inMain('[data-line="notify.transfer"]'),
        side: 'left',
        legend: 'The pseudocode shows the lines that node 58 runs in this step, with their actual values.',
      },
    ],
  },
  {
    name: 'mesos',
    show: (page) => open(page, '#/mesos/mesos-two-frameworks/26'),
    callouts: [
      {
        target: inFigure('[data-node="Hadoop"]'),
        side: 'left',
        legend:
          'Two frameworks, Hadoop and MPI, share the cluster. Hadoop already runs two tasks, and MPI has one task waiting.',
      },
      {
        target: inFigure('[data-node="MPI"]'),
        side: 'left',
        legend:
          'The master compares the dominant shares: Hadoop has 20% and MPI has 0%. The framework with the lowest share gets the next offer.',
      },
      {
        target: inFigure('[data-ticket="MPI"]'),
        side: 'right',
        legend:
          'The resource offer lists the free CPUs and memory of each agent. MPI, not the master, decides which of them to use.',
      },
      {
        target: inFigure('[data-executor="Hadoop"] >> nth=0'),
        side: 'below',
        legend:
          'Agent S1 runs Hadoop’s task H1. The rest of S1 is part of the offer, so two frameworks can share one machine.',
      },
    ],
  },
  {
    name: 'mapreduce',
    show: (page) => openKeyStep(page, '#/mapreduce/mapreduce-word-count', 7),
    callouts: [
      {
        target: inFigure('[data-split="3"] [data-key] >> nth=-1'),
        side: 'right',
        legend: 'The text is divided into four input splits. Each map task runs on a worker that stores its split.',
      },
      {
        target: inFigure('[data-phase] >> nth=1 >> text=Map'),
        side: 'right',
        legend: 'Each map task emits the pair (word, 1) for every word of its split.',
      },
      {
        target: inFigure('[data-phase] >> nth=2 >> text=Combine'),
        side: 'right',
        legend: 'A combiner adds up the counts within one map task, so fewer pairs cross the network.',
      },
      {
        target: inFigure('[data-phase] >> nth=3'),
        side: 'below',
        legend: 'The shuffle brings all pairs with the same word to the same reducer.',
      },
      {
        target: inFigure('[data-phase] >> nth=4'),
        side: 'above',
        legend: 'The reduce calls wait at the barrier until their lists are complete. Then they sum each list.',
      },
    ],
  },
  {
    name: 'hdfs',
    show: (page) => openKeyStep(page, '#/mapreduce/mapreduce-hdfs-blocks', 4),
    callouts: [
      {
        target: inFigure('[data-node="namenode"]'),
        side: 'below',
        legend:
          'The namenode records the blocks of each file and the datanodes that store them. The data itself never passes through the namenode.',
      },
      {
        target: inFigure('[data-block="blk_1 w1"]'),
        side: 'right',
        legend:
          'The first replica of block 1 is on datanode w1. The client is outside the cluster, so any datanode could take this replica.',
      },
      {
        target: inFigure('[data-block="blk_1 w4"]'),
        side: 'right',
        legend:
          'The other two replicas are on datanodes w3 and w4, in another rack. The block therefore survives the failure of a whole rack.',
      },
      {
        target: inFigure('[data-message]'),
        side: 'right',
        legend:
          'The block traveled along the pipeline w1 → w3 → w4. The acknowledgment now travels back, to tell the writer that all three replicas are stored.',
      },
    ],
  },
  {
    name: 'spark',
    show: (page) => openKeyStep(page, '#/spark/spark-recovery', 6),
    callouts: [
      {
        target: inFigure('[data-rdd="0"] [data-partition="1"]'),
        side: 'left',
        legend:
          'Each column is an RDD, and each box is a partition. Executor E2 has crashed, so executor E1 has read partition 1 of the input again.',
      },
      {
        target: inFigure('[data-rdd="1"] [data-partition="2"]'),
        side: 'below',
        legend: 'Stage 0 ends with a shuffle. The shuffle files of partitions 0 and 2 survived, so Spark reuses them.',
      },
      {
        target: inFigure('[data-rdd="2"] [data-partition="2"]'),
        side: 'below',
        legend: 'The RDD `links` is cached. Spark recomputes only its lost partition, which has a dashed outline.',
      },
    ],
  },
  {
    name: 'other-dhts',
    show: async (page) => {
      await openAsUser(page, '#/overlays/compare')
      await page.locator('[data-computed="true"]').waitFor()
      await page.keyboard.press('End')
      await page.waitForURL(/step=4/)
      await waitUntilReady(page)
    },
    callouts: [
      {
        target: inMain('[data-overlay="chord"] a >> nth=0'),
        side: 'right',
        legend:
          'All five DHTs look up the same key, starting at node 8. Chord jumps clockwise along a ring, and each hop gets closer to the key.',
      },
      {
        target: inMain('[data-overlay="can"] a >> nth=0'),
        side: 'right',
        legend:
          'CAN divides a square into zones, one for each node. Each hop goes to a neighboring zone, so a large network needs many hops.',
      },
      {
        target: inMain('[data-overlay="pastry"] a >> nth=0'),
        side: 'right',
        legend:
          'Pastry and Tapestry route by prefix: most hops go to a node whose identifier shares more leading digits with the key.',
      },
      {
        target: inMain('[data-overlay="kademlia"] a >> nth=0'),
        side: 'above',
        legend:
          'In Kademlia, node 8 sends every request itself. It asks the nodes that are closest to the key by XOR distance.',
      },
      {
        target: inMain('[data-overlay="chord"] [data-count="messages"] > :first-child'),
        side: 'right',
        legend: 'Each table counts hops, messages and routing entries, so you can compare the costs of the DHTs.',
      },
    ],
  },
  {
    name: 'example-protocols',
    show: (page) => openKeyStep(page, '#/custom/custom-two-phase-commit-blocking', 4),
    callouts: [
      {
        target: inFigure('[data-card="C"]'),
        side: 'above',
        legend: 'The coordinator C has crashed before it made a decision. Only its durable fields survive the crash.',
      },
      {
        target: inFigure('[data-card="P1"] [data-field="Lock"]'),
        side: 'left',
        legend:
          'Participant P1 has voted yes, so it cannot decide alone. After its timeout, it asks C for the decision.',
      },
    ],
  },
  {
    name: 'raft',
    show: (page) => openKeyStep(page, '#/raft/raft-election', 4),
    callouts: [
      {
        target: inFigure('[data-node="S1"]'),
        side: 'left',
        legend: 'Server S1, the leader of term 1, has crashed. Its heartbeats have stopped.',
      },
      {
        target: inFigure('[data-node="S5"]'),
        side: 'left',
        legend:
          'The election timeout of server S5 expired first. S5 is now a candidate in term 2 and asks the other servers for their votes.',
      },
      {
        target: inFigure('[data-node="S2"]'),
        side: 'above',
        legend:
          'Server S2 votes for S5. Each server has only one vote per term, so two candidates cannot both win a majority.',
      },
      {
        target: inFigure('[data-log="S1"]'),
        side: 'right',
        legend:
          'Each row is the log of one server. A server votes only for a candidate whose log is at least as up to date as its own.',
      },
      {
        target: inFigure('[data-count] > g[transform]'),
        side: 'below',
        legend: 'So far, S5 has only its own vote. It needs a majority, 3 of 5 votes, to become the leader.',
      },
    ],
  },
  {
    name: 'concurrency',
    show: async (page) => {
      await openAsUser(page, '#/threads/threads-counter')
      await goToEnd(page)
    },
    callouts: [
      {
        target: inFigure('[data-node="A"]'),
        side: 'below',
        legend: 'Threads A and B each add 1 to a shared counter. Each thread has its own local variable `r`.',
      },
      {
        target: inFigure('table'),
        side: 'below',
        legend:
          'The table lists the lines of code in the order in which they ran. Both threads read 0 before either thread wrote.',
      },
      {
        target: inFigure('[data-shared="counter"]'),
        side: 'right',
        legend: 'The counter ends at 1 instead of 2, because thread B overwrites the update of thread A.',
      },
      {
        target: inMain('[data-invariant-alert]'),
        side: 'left',
        legend: 'Clusterscope checks the invariants after every step, and reports the lost update here.',
      },
    ],
  },
  {
    name: 'cloud-tiers',
    show: async (page) => {
      await openAsUser(page, '#/tiers/slowest')
      await page.locator('[data-computed="true"]').waitFor()
    },
    callouts: [
      {
        target: inMain('[data-request]:not([data-request="slow"]) >> nth=0'),
        side: 'right',
        legend:
          'Each row is one request, and each dot is the reply of one server. This request is fast, because all 100 replies are fast.',
      },
      {
        target: inMain('[data-request="slow"] >> nth=1'),
        side: 'right',
        legend: 'A request must wait for its last reply, so one slow reply (a red dot) makes the whole request slow.',
      },
      {
        target: inMain('input[type="range"]'),
        side: 'above',
        legend: 'The slider sets k, the number of servers that each request needs.',
      },
      {
        target: inMain('[data-testid="narration"] mark'),
        side: 'right',
        legend: 'Only 1% of the replies are slow. With 100 servers per request, 63% of the requests are slow.',
      },
    ],
  },
  {
    name: 'stack',
    show: (page) => openKeyStep(page, '#/stack/stack-word-count', 7),
    callouts: [
      {
        target: inFigure('[data-cell="mapreduce w6"]'),
        side: 'right',
        legend:
          'Each column is a machine, and each row is a layer. In the top row, MapReduce runs the tasks that count the words.',
      },
      {
        target: inFigure('[data-cell="mesos w1"]'),
        side: 'left',
        legend: 'Mesos divides the CPUs and memory of the machines between the job and another framework, MPI.',
      },
      {
        target: inFigure('[data-cell="hdfs w6"]'),
        side: 'right',
        legend: 'HDFS stores three replicas of each input block, so a map task can run where its input is.',
      },
      {
        target: inFigure('[data-cell="chord w6"]'),
        side: 'right',
        legend: 'Chord finds the machine that is responsible for each word.',
      },
      {
        target: inFigure('[data-cell="quorum w1"]'),
        side: 'left',
        legend:
          'The quorum store keeps each count on three replicas. A write succeeds when two replicas have acknowledged it.',
      },
    ],
  },
]
