import type { Step } from '../../../engine/record/step.ts'
import type { Sentence } from '../../../engine/record/stepNote.ts'
import { isNotUndefined } from '../../../engine/text/collections.ts'
import type { ChordMessage, ChordState } from '../../../protocols/chord/messages.ts'
import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import { dhtNodeInSentence as node, dhtNodeAtSentenceStart as subject } from '../../dht/sentences.ts'
import { listMembershipChanges, verbOfDhtStep } from '../../dht/story/dhtRun.ts'
import { changedValueInSentence, say } from '../../sentence.ts'
import type { StoryStep } from '../../story/labStory.ts'
import { findEndOfHandover } from '../keyHandover.ts'
import { formatKeysForSentence } from '../phrases.ts'
import type { FinishedChordRun } from './chordRun.ts'

/** More joins would crowd the timeline. */
const MAX_JOINS = 2

/** Returns the stages of the latest joins that stabilize automatically. They are those of the lesson about join(50). */
export function chooseJoinKeySteps(run: FinishedChordRun): StoryStep[] {
  return listMembershipChanges(run)
    .filter((step) => {
      const action = run.scenario.actions[step.action ?? -1]
      const stabilizes = action?.do === 'join' && (action.stabilize || run.scenario.config.autoRepair)
      return verbOfDhtStep(step) === 'join' && stabilizes
    })
    .slice(-MAX_JOINS)
    .flatMap((join) => describeStages(run.recording.steps.slice(join.index), join.node as DhtId))
}

type ChordStep = Step<ChordState>

const describeChange = (pointer: string, from: DhtId | null | undefined, to: DhtId) =>
  changedValueInSentence(`changes its ${pointer} from ${from ?? 'nil'} to ${to}`)

function describeKeyTransfer({ before, after }: ChordStep, id: DhtId): Sentence {
  const moved = Object.entries(before?.keys ?? {}).filter(([key]) => !(key in (after?.keys ?? {})))
  return moved.length === 0
    ? []
    : say` It hands ${formatKeysForSentence(Object.fromEntries(moved))} over to node ${id}.`
}

function describeStages(steps: readonly ChordStep[], id: DhtId): StoryStep[] {
  const findAdoption = (pointer: 'successor' | 'predecessor', ...causes: ChordMessage['kind'][]) =>
    steps.find(
      ({ before, after, input }) =>
        after?.[pointer] === id &&
        before?.[pointer] !== id &&
        causes.some((kind) => kind === (input as ChordMessage | null)?.kind),
    )
  const found = steps.find(({ node, after }) => node === id && typeof after?.successor === 'number')
  if (found === undefined) return []
  const successor = found.after?.successor as DhtId
  const asked = steps.find(({ from, facts }) => from === id && facts.some(({ kind }) => kind === 'predecessorSent'))
  const answer = asked?.before?.predecessor ?? null
  const [notified, updated] = [
    findAdoption('predecessor', 'notify'),
    findAdoption('successor', 'predecessor', 'successors'),
  ]
  const stage = (step: Pick<ChordStep, 'index'>, label: string, headline: Sentence): StoryStep => ({
    step: step.index,
    label,
    headline,
  })
  return [
    stage(
      found,
      'Find successor',
      say`${subject(id)} learns that ${changedValueInSentence(`its successor is node ${successor}`)}. Stabilization must now correct the other pointers.`,
    ),
    asked &&
      stage(
        asked,
        'Stabilize',
        say`${changedValueInSentence('Stabilization')} begins: ${node(id)} asks ${node(asked.node as DhtId)}, “Who is your predecessor?” The answer is ${answer === null ? 'nil' : node(answer)}.`,
      ),
    notified &&
      stage(
        { index: findEndOfHandover(steps, notified.index) },
        'Notify',
        say`After a notify message from ${node(id)}, ${node(notified.node as DhtId)} ${describeChange('predecessor', notified.before?.predecessor, id)}.${describeKeyTransfer(notified, id)}`,
      ),
    updated &&
      stage(
        updated,
        `Update node ${updated.node}`,
        say`${subject(updated.node as DhtId)} runs stabilization too. It learns about ${node(id)} and ${describeChange('successor', updated.before?.successor, id)}.`,
      ),
  ].filter(isNotUndefined)
}
