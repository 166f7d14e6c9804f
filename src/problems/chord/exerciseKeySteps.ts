import type { Recording } from '../../engine/record/recording.ts'
import { stableNamesOfSteps } from '../../engine/run/stableNamesOfSteps.ts'
import type { ScenarioKeyStep } from '../../engine/scenario/scenario.ts'
import { ascendingBy } from '../../engine/text/collections.ts'
import { findEndOfHandover } from '../../narration/chord/keyHandover.ts'
import type { ChordState } from '../../protocols/chord/messages.ts'
import type { DhtId } from '../../protocols/dht/identifiers.ts'
import { formatHopCount } from '../../protocols/dht/lookupResults.ts'
import { formatFingerNumbers, formatKeysBriefly } from './ringText.ts'
import {
  type ChordExerciseSolution,
  type ChordJoinOrFailureAnswer,
  type ChordLookupAnswer,
  type ChordSolutionNodeRow,
  listChangedFingerIndexes,
} from './solveExercise.ts'

/**
 * A key step that names its step by number. A scenario file needs an event name (`at`) instead, which is added later.
 */
export type NumberedKeyStep = Omit<ScenarioKeyStep, 'at'> & { readonly step: number }
export type ChordRecording = Recording<ChordState>

const NEW_PREDECESSOR = 'New predecessor'

/** Returns the key steps that lead to the solution, located in a complete recording of the exercise's run. */
export function createChordExerciseKeySteps(
  solution: ChordExerciseSolution,
  recording: ChordRecording,
): ScenarioKeyStep[] {
  const { answer } = solution
  const keySteps =
    answer.kind === 'lookup'
      ? lookupKeySteps(solution, answer, recording)
      : [
          ...(answer.kind === 'join' ? joinKeySteps(solution, answer, recording) : failureKeySteps(answer, recording)),
          ...fingerKeySteps(solution, answer, recording),
        ]
  // In a failure, every node has its replicas beside it. They would crowd the steps about pointers and fingers.
  const withoutKeys = (keyStep: NumberedKeyStep) =>
    keyStep.label === NEW_PREDECESSOR ? keyStep : { ...keyStep, show: { keys: false } }
  return nameKeySteps(answer.kind === 'fail' ? keySteps.map(withoutKeys) : keySteps, recording)
}

/** Puts the key steps in order and names their events. Of several at one step, the last remains. */
export function nameKeySteps(keySteps: readonly NumberedKeyStep[], recording: ChordRecording): ScenarioKeyStep[] {
  const names = stableNamesOfSteps(recording)
  return keySteps
    .filter(({ step }, i) => keySteps.findLastIndex((other) => other.step === step) === i)
    .sort(ascendingBy('step'))
    .map(({ step, ...keyStep }) => ({ at: names[step - 1] ?? 'start', ...keyStep }))
}

/** Returns the first step after which a node's field equals `value`, and a key step check that tests this value. */
export function whenFieldEquals(
  recording: ChordRecording,
  id: DhtId,
  field: 'successor' | 'predecessor' | 'fingers',
  value: DhtId | null | DhtId[],
): Pick<NumberedKeyStep, 'step' | 'check'> {
  const index = recording.steps.findIndex(({ node, after }) => node === id && String(after?.[field]) === String(value))
  return { step: index + 1, check: [{ path: `nodes.${id}.${field}`, equals: value }] }
}

const whenTableIsCorrect = (recording: ChordRecording, { id, fingers }: ChordSolutionNodeRow) =>
  whenFieldEquals(
    recording,
    id,
    'fingers',
    fingers.map(({ node }) => node),
  )

const startKeyStep = (claim: string): NumberedKeyStep => ({
  step: 0,
  label: 'Start',
  claim,
  check: [{ path: 'properties.FingersCorrect', equals: 'holds' }],
})

function lookupKeySteps(
  { exercise }: ChordExerciseSolution,
  { from: origin, key, fingerRule, owner, hops }: ChordLookupAnswer,
  recording: ChordRecording,
): NumberedKeyStep[] {
  const position = fingerRule === 'atMostKey' ? 'at or before' : 'before'
  const usesFingers = fingerRule !== 'successor'
  const followed = usesFingers ? `last finger ${position} the key` : 'successor pointer'
  return [
    {
      ...startKeyStep(`Node [${origin}] will look up key ${key}. Each node follows its *${followed}*.`),
      ...(!usesFingers && { check: [{ path: 'properties.Ideal', equals: 'holds' }] }),
    },
    ...hops.map(({ from, to, fingerIndex, isSuccessorOwner }, i) => ({
      step: recording.steps.findIndex(({ node }) => node === from) + 1,
      label: `Hop ${i + 1}`,
      claim: isSuccessorOwner
        ? `Key ${key} lies between node [${from}] and its successor, so *the successor owns the key*. The lookup goes to node [${to}].`
        : usesFingers
          ? `Node [${from}] sends the lookup to node [${to}], because *finger ${fingerIndex + exercise.firstFinger}* is its last finger ${position} key ${key}.`
          : `Key ${key} lies beyond the successor of node [${from}], so the lookup *moves on by one node*, to node [${to}].`,
      check: [{ path: 'event.node', equals: from }],
    })),
    {
      step: recording.length,
      label: 'Owner found',
      claim: `Node [${owner}] owns key ${key}. The lookup took *${formatHopCount(hops.length)}*.`,
      check: [{ path: 'operations.0.path', equals: [origin, ...hops.map(({ to }) => to)] }],
    },
  ]
}

/**
 * Returns the key steps at which a join changes a successor or a predecessor.
 *
 * @param remark the sentence that ends the last of them.
 */
export function joinPointerKeySteps(
  { node, predecessor, successor, movedKeys }: ChordJoinOrFailureAnswer,
  recording: ChordRecording,
  remark: string,
): NumberedKeyStep[] {
  const transfer =
    movedKeys.length === 0 ? 'No key has to move.' : `It sends ${formatKeys(movedKeys)} to the new owner, node ${node}.`
  const notified = whenFieldEquals(recording, successor, 'predecessor', node)
  return [
    {
      ...whenFieldEquals(recording, node, 'successor', successor),
      label: 'Successor found',
      claim: `Node [${node}] finds *its successor*, node [${successor}], the first node after identifier ${node}.`,
    },
    {
      ...notified,
      step: findEndOfHandover(recording.steps, notified.step),
      label: NEW_PREDECESSOR,
      claim: `Node [${successor}] makes node [${node}] *its predecessor*. ${transfer}`,
    },
    {
      ...whenFieldEquals(recording, predecessor, 'successor', node),
      label: 'New successor',
      claim: `Node [${predecessor}] runs stabilize() and makes node [${node}] *its successor*. ${remark}`,
    },
  ]
}

function joinKeySteps(
  { rows }: ChordExerciseSolution,
  answer: ChordJoinOrFailureAnswer,
  recording: ChordRecording,
): NumberedKeyStep[] {
  const { node, predecessor, successor } = answer
  return [
    startKeyStep(`Node [${node}] will join the ring *between nodes ${predecessor} and ${successor}*.`),
    ...joinPointerKeySteps(answer, recording, `No finger points to node ${node} yet.`),
    ...rows
      .filter(({ id }) => id === node)
      .map((row) => ({
        ...whenTableIsCorrect(recording, row),
        label: `Table of node ${node}`,
        claim: `Node [${node}] has built *its own finger table*. Each finger points to the first node at or after its start.`,
      })),
  ]
}

function failureKeySteps(
  { node, predecessor, successor, movedKeys }: ChordJoinOrFailureAnswer,
  recording: ChordRecording,
): NumberedKeyStep[] {
  const takeover =
    movedKeys.length === 0
      ? 'No key changes its owner.'
      : `It now owns ${formatKeys(movedKeys)}, which it already stores because of replication.`
  return [
    startKeyStep(
      `Node [${node}] will fail. The ring and its keys can survive this, because each node knows *two successors* and each key has two replicas.`,
    ),
    {
      step: 1,
      label: `Node ${node} fails`,
      claim: `Node [${node}] fails. Every finger that points to it is now *out of date*.`,
      check: [{ path: `nodes.${node}.alive`, equals: false }],
    },
    {
      ...whenFieldEquals(recording, predecessor, 'successor', successor),
      label: 'New successor',
      claim: `Node [${predecessor}] gets no reply from node [${node}], so it makes node [${successor}] *its successor*.`,
    },
    {
      ...whenFieldEquals(recording, successor, 'predecessor', predecessor),
      label: NEW_PREDECESSOR,
      claim: `Node [${successor}] makes node [${predecessor}] *its predecessor*. ${takeover}`,
    },
  ]
}

function fingerKeySteps(
  { exercise }: ChordExerciseSolution,
  { oldOwner, newOwner, changedRows }: ChordJoinOrFailureAnswer,
  recording: ChordRecording,
): NumberedKeyStep[] {
  return changedRows.map((row, i) => {
    const indexes = listChangedFingerIndexes(row)
    const [noun, starts] = indexes.length === 1 ? ['finger', 'its start'] : ['fingers', 'their starts']
    const ending = i === changedRows.length - 1 ? ' All tables are now correct.' : ''
    return {
      ...whenTableIsCorrect(recording, row),
      label: `Table of node ${row.id}`,
      claim: `Node [${row.id}] changes *${noun} ${formatFingerNumbers(indexes, exercise.firstFinger)}* from node [${oldOwner}] to node [${newOwner}], now the first node at or after ${starts}.${ending}`,
    }
  })
}

const formatKeys = (keys: readonly DhtId[]) => formatKeysBriefly(keys, 4)
