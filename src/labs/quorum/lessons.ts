import type { ScenarioAction } from '../../engine/scenario/scenario.ts'
import type { QuorumConfig } from '../../protocols/quorum/config.ts'
import { usePlayer } from '../../store/player/player.ts'
import { whenRunIsFullyRecorded } from '../../store/player/steppingMode.ts'
import type { LabLessons, LessonLink } from '../lesson.ts'
import { editAndShowOutcome, LAST_STEP } from '../showOutcome.ts'
import { withQuorumConfig } from './actions/scenarioEdits.ts'
import { quorumSliderLesson } from './sliders/sliderLesson.ts'
import { isWorstCaseQuorumRun } from './sliders/sliderRun.ts'
import type { QuorumRun, QuorumScenario } from './typedRun.ts'

/**
 * Runs a changed scenario, and shows the step that answers the lesson's question.
 *
 * @param operation The index of a read or write. The step in which it returns is shown. By default, the last step is
 * shown.
 */
function rerun(change: (scenario: QuorumScenario) => QuorumScenario, operation?: number): void {
  editAndShowOutcome('the scenario', change)
  if (operation === undefined) return
  void whenRunIsFullyRecorded(({ recording }) =>
    usePlayer.getState().seek(recording.operationRecords[operation]?.returnedStep ?? LAST_STEP),
  )
}

const setConfig = (change: Partial<QuorumConfig>, operation?: number) => () =>
  rerun((old) => withQuorumConfig(old, change), operation)

const setActions = (change: (actions: readonly ScenarioAction[]) => ScenarioAction[]) => () =>
  rerun((old) => ({ ...old, actions: change(old.actions) }))

const linkTo = (title: string, name: string): LessonLink => ({ title, path: `/quorum/quorum-${name}` })

const CHORD: LessonLink = { title: 'Chord', path: '/chord' }
const DYNAMO = 'Dynamo paper'
const LECTURE_2 = 'Lecture 2'

export const quorumLessons: LabLessons<QuorumRun> = {
  byScenario: {
    'quorum-sliders': quorumSliderLesson({ n: 3, w: 2, r: 2 }),
    'quorum-overlap': {
      subject: 'Every pair of quorums',
      source: 'slide 3',
      summary:
        'Any two quorums of two replicas overlap, because there are only three replicas. All nine reads returned the latest value, although every write missed one replica.',
      suggestion: {
        question: 'Are all nine reads still fresh if each uses only its first response?',
        label: 'Set R = 1',
        run: setConfig({ r: 1 }, 7),
      },
      next: linkTo('A lost disk', 'lost-copy'),
    },
    'quorum-lost-copy': {
      subject: 'A lost disk',
      source: 'slide 3',
      summary:
        'With W + R = N + 1, the quorums may share only one replica. If that replica loses its data, a read can miss a completed write.',
      suggestion: {
        question: 'Does the first read find the value if it waits for all three replicas?',
        label: 'Set R = 3',
        run: setConfig({ r: 3 }, 1),
      },
      next: linkTo('A larger overlap', 'lost-copy-overlap'),
    },
    'quorum-lost-copy-overlap': {
      subject: 'A larger overlap',
      source: 'slide 3',
      summary:
        'With W + R = N + 2, the quorums share at least two replicas. One of them can lose its data, and every read still finds the value.',
      suggestion: {
        question: 'Does a read from N1, N2 and N5 still find the value if N2 loses its disk too?',
        label: 'Erase N2 and read',
        run: setActions((actions) => [
          ...actions,
          { do: 'wipe', node: 'N2' },
          { do: 'get', client: 'reader', key: 'x', from: ['N1', 'N2', 'N5'] },
        ]),
      },
      next: linkTo('A write fails on N3', 'put-k14'),
    },
    'quorum-put-k14': {
      subject: 'A write fails on one replica',
      source: 'slides 4 and 5',
      summary:
        'A write needs only W = 2 acknowledgments, so it succeeds without N3. Any R = 2 replicas include one that has the value.',
      suggestion: {
        question: 'Does the write still succeed if it must wait for all three replicas?',
        label: 'Set W = 3',
        run: setConfig({ w: 3 }, 0),
      },
      next: linkTo('Reading one replica', 'n3-alone-nil'),
    },
    'quorum-n3-alone-nil': {
      subject: 'Reading one replica',
      source: 'slide 5',
      summary:
        'With W + R = N, every replica in a read quorum may have missed the write. The read then returns a stale result, and the reader cannot tell.',
      suggestion: {
        question: 'Does the read find V14 if it waits for a second response?',
        label: 'Set R = 2',
        run: setConfig({ r: 2 }, 1),
      },
      next: CHORD,
    },
    'quorum-put-at-3-get-at-3': {
      subject: 'Tolerating crashes',
      summary:
        'With N = 5 and W = R = 3, reads and writes work while up to two replicas are down. The quorums still overlap, so the read is fresh.',
      suggestion: {
        question: 'Which value does the read return if it waits for only two responses?',
        label: 'Set R = 2',
        run: setConfig({ r: 2 }, 2),
      },
      next: linkTo('Eventual consistency', 'stale-read'),
    },
    'quorum-stale-read': {
      subject: 'Eventual consistency',
      summary:
        'With W = R = 1, operations are fast, but a read can be stale. Reads become fresh once the write has reached every replica.',
      suggestion: {
        question: 'Is the first read still stale if it waits for all five replicas?',
        label: 'Set R = 5',
        run: setConfig({ r: 5 }, 2),
      },
      next: linkTo('Read repair', 'read-repair'),
    },
    'quorum-read-repair': {
      subject: 'Read repair',
      source: DYNAMO,
      summary:
        'A read that receives different values knows which replica is out of date. It sends the newest value to that replica.',
      suggestion: {
        question: 'Without read repair, does replica N3 ever get the value?',
        label: 'Turn off read repair',
        run: setConfig({ read: 'none' }),
      },
      next: linkTo('Linearizability', 'new-then-old'),
    },
    'quorum-new-then-old': {
      subject: 'Linearizability',
      summary:
        'W + R > N covers only completed writes. While a write is in progress, one read can return the new value and a later read the old value.',
      suggestion: {
        question: 'What does bob read if alice repairs the outdated replica before her read returns?',
        label: 'Use blocking read repair',
        run: setConfig({ read: 'blockingRepair' }, 2),
      },
      next: linkTo('Write-back', 'write-back'),
    },
    'quorum-write-back': {
      subject: 'Write-back',
      source: 'ABD algorithm',
      summary:
        'Each read stores its result on a write quorum before it returns. Every later read overlaps that quorum, so it cannot return an older value.',
      suggestion: {
        question: 'What does bob read if alice does not write her result back?',
        label: 'Turn off write-back',
        run: setConfig({ read: 'none' }, 2),
      },
      next: linkTo('Last write wins', 'lost-update'),
    },
    'quorum-lost-update': {
      subject: 'Last write wins',
      summary:
        'Timestamps order writes correctly only if the clocks agree. A client with a slow clock can lose a write that was acknowledged.',
      suggestion: {
        question: 'Does the pen stay in the cart if bob’s clock is correct?',
        label: 'Correct the clock',
        run: () => rerun((old) => ({ ...old, actions: old.actions.filter((action) => action.do !== 'clockSkew') }), 2),
      },
      next: linkTo('Vector clocks', 'siblings'),
    },
    'quorum-siblings': {
      subject: 'Vector clocks',
      source: DYNAMO,
      summary:
        'Vector clocks show when two writes are concurrent. The replicas keep both values until a client merges them, so no update is lost.',
      suggestion: {
        question: 'What does carol read if the replicas use timestamps instead?',
        label: 'Use timestamps',
        run: setConfig({ versions: 'timestamp' }, 2),
      },
      next: linkTo('Sloppy quorums', 'sloppy'),
    },
    'quorum-sloppy': {
      subject: 'Sloppy quorums',
      source: DYNAMO,
      summary:
        'A fallback node keeps writes available while replicas are down. Reads can be stale until it hands the write over, even though W + R > N.',
      suggestion: {
        question: 'Does the write succeed if no fallback node may replace a replica?',
        label: 'Use strict quorums',
        run: setConfig({ sloppy: false, hintedHandoff: false }, 0),
      },
      next: linkTo('Merkle trees', 'merkle'),
    },
    'quorum-merkle': {
      subject: 'Anti-entropy',
      source: DYNAMO,
      summary:
        'Two replicas compare hashes from the root of a Merkle tree down. They send only the values under the leaves that differ.',
      suggestion: {
        question: 'How many values must N1 send if N3 has lost all its data?',
        label: 'Erase N3 and compare',
        run: setActions((actions) => [
          ...actions,
          { do: 'wipe', node: 'N3' },
          { do: 'antiEntropy', node: 'N1', with: 'N3' },
        ]),
      },
      next: linkTo('Update order', 'order-lost'),
    },
    'quorum-order-lost': {
      subject: 'Update order',
      source: LECTURE_2,
      summary:
        'Concurrent writes can reach the replicas in different orders. If each replica keeps the write that arrives last, the replicas diverge.',
      suggestion: {
        question: 'Do the replicas agree if bob writes again, when no other write is in flight?',
        label: 'Write “c”',
        run: setActions((actions) => [...actions, { do: 'put', client: 'bob', key: 'x', value: 'c' }]),
      },
      next: linkTo('Versions', 'order-kept'),
    },
    'quorum-order-kept': {
      subject: 'Versions',
      source: LECTURE_2,
      summary:
        'Versions give all replicas the same order of writes. Each replica keeps the highest version, so the order of arrival does not matter.',
      suggestion: {
        question: 'Which value wins if bob’s clock is 50 ms behind?',
        label: 'Set bob’s clock back',
        run: setActions((actions) => [{ do: 'clockSkew', node: 'bob', ms: -50, at_ms: 0 }, ...actions]),
      },
      next: linkTo('Asynchronous replication', 'leader-lost'),
    },
    'quorum-leader-lost': {
      subject: 'Asynchronous replication',
      source: LECTURE_2,
      summary:
        'A leader that acknowledges a write before it replicates it responds quickly. If it crashes in between, the acknowledged write is lost.',
      suggestion: {
        question: 'At which step does this run differ from one in which the leader waits for a follower?',
        label: 'Compare the two runs',
        path: '/quorum/leaders',
      },
      next: linkTo('Synchronous replication', 'leader-kept'),
    },
    'quorum-leader-kept': {
      subject: 'Synchronous replication',
      source: LECTURE_2,
      summary:
        'The leader acknowledges a write only after a follower has stored it. Writes take longer, but they survive a crash of the leader.',
      suggestion: {
        question: 'What happens to a read if the new leader, N2, crashes too?',
        label: 'Crash N2 and read',
        run: setActions((actions) => [
          ...actions,
          { do: 'crash', node: 'N2' },
          { do: 'get', client: 'reader', key: 'x' },
        ]),
      },
      next: linkTo('The CAP theorem', 'cap-stock'),
    },
    'quorum-cap-stock': {
      subject: 'CAP: choosing consistency',
      source: LECTURE_2,
      summary:
        'During a network partition, only the side with a quorum serves requests. The other side is unavailable, but no client reads a stale count.',
      suggestion: {
        question: 'Which count does bob read if his side responds without a quorum?',
        label: 'Choose availability',
        run: setConfig({ unreachable: 'answerLocal' }, 2),
      },
      next: linkTo('Choosing availability', 'cap-views'),
    },
    'quorum-cap-views': {
      subject: 'CAP: choosing availability',
      source: LECTURE_2,
      summary:
        'During a network partition, both sides keep serving requests. Reads can be stale, and conflicting writes must be merged afterward.',
      suggestion: {
        question: 'What happens to bob’s read during the partition if it needs a quorum?',
        label: 'Choose consistency',
        run: setConfig({ unreachable: 'refuse' }, 3),
      },
      next: CHORD,
    },
  },
  forEdited: (opened) => (isWorstCaseQuorumRun(opened) ? quorumSliderLesson(opened.scenario.config) : undefined),
  fallback: {
    suggestion: {
      question: 'For which values of N, W and R can a read be stale?',
      label: 'Open the sliders',
      path: '/quorum/quorum-sliders',
    },
    next: CHORD,
  },
}
