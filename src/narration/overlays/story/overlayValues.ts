import type { Fact } from '../../../engine/kernel/fact.ts'
import type { Step } from '../../../engine/record/step.ts'
import type { Sentence } from '../../../engine/record/stepNote.ts'
import { capitalize, formatCount } from '../../../engine/text/plural.ts'
import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import type { OverlayAction, OverlayConfig } from '../../../protocols/overlays/config.ts'
import { GlobalViewOfOverlay } from '../../../protocols/overlays/globalView.ts'
import type { OverlayNodeState } from '../../../protocols/overlays/peer.ts'
import { doesChangeHitMessage } from '../../causes/faultTargets.ts'
import { formatInsteadOf } from '../../causes/findCauses.ts'
import { fewDhtNodesInSentence as nodes } from '../../dht/sentences.ts'
import {
  chooseDhtLoss,
  type DhtCauses,
  type DhtStoryRules,
  type DhtValue,
  describeMissedDhtMessage,
  findDhtLossToDraw,
} from '../../dht/story/dhtRun.ts'
import { describeDhtTimeouts, listDhtTimeouts } from '../../dht/story/durationValue.ts'
import { explainFailedDhtJoin } from '../../dht/story/joinValues.ts'
import { say } from '../../sentence.ts'
import type { FinishedRun, ValueExplanation } from '../../story/labStory.ts'
import { countReading, textReading } from '../../story/outcome.ts'
import { findOutdatedOverlayNodes } from '../stuckWork.ts'

export type FinishedOverlayRun = FinishedRun<OverlayNodeState, OverlayConfig, Fact, OverlayAction>

export function measureOverlayJoin(run: FinishedOverlayRun, rules: DhtStoryRules, join: Step): DhtValue {
  const hasJoined = run.end.state(join.node as DhtId)?.isMember
  return {
    id: `join:${join.node}`,
    label: `Node ${join.node}`,
    reading: textReading(hasJoined ? 'Joined' : 'Not joined'),
    isBad: !hasJoined,
    about: 'stuckWork',
    request: join.action,
    explain: (causes) =>
      hasJoined
        ? {
            kind: 'nodeJoined',
            outcome: `Node ${join.node} has joined`,
          }
        : explainFailedDhtJoin(run, rules, join, causes),
  }
}

/** Finds the last message to an outdated node that a cause has stopped. */
function explainMissedUpdate(
  run: FinishedOverlayRun,
  rules: DhtStoryRules,
  causes: DhtCauses,
  outdated: readonly DhtId[],
): Pick<ValueExplanation, 'mechanisms' | 'lostMessage'> {
  const losses = run.recording.messages
    .filter(({ lost, to }) => lost && outdated.includes(to as DhtId))
    .filter((record) => causes.some(({ change }) => doesChangeHitMessage(run, change, record)))
  const loss = chooseDhtLoss(run, rules, losses, causes)
  const timeouts = listDhtTimeouts(run.recording.steps).filter(
    ({ from, to }) => outdated.includes(from) || outdated.includes(to),
  )
  return {
    mechanisms: [...describeMissedDhtMessage(run, rules, loss, causes), ...describeDhtTimeouts(timeouts)],
    lostMessage: findDhtLossToDraw(run, loss),
  }
}

/** Counts the nodes with outdated routing tables or keys. */
export function measureOutdatedOverlayNodes(run: FinishedOverlayRun, rules: DhtStoryRules): DhtValue {
  const view = new GlobalViewOfOverlay(run.end)
  const outdated = findOutdatedOverlayNodes(view)
  const describeDeadContacts = (): Sentence | undefined => {
    const contacts = [...view.members.values()].flatMap((state) => view.overlay.contacts(state))
    const dead = [...new Set(contacts)].filter((id) => !view.members.has(id))
    return dead.length > 0
      ? say`some tables still list ${nodes(dead)}, which no longer ${dead.length > 1 ? 'respond' : 'responds'}`
      : undefined
  }
  return {
    id: 'repair',
    label: 'Nodes that need repair',
    reading: countReading(outdated.length),
    // Dead entries are normal until the next repair.
    isBad: outdated.length > 0 && view.members.size === run.end.addresses.length,
    explain(causes) {
      if (outdated.length === 0)
        return { kind: 'tablesCorrect', outcome: 'No live node has an outdated routing table or key' }
      const withWrongKeys = new Set([...view.keyStatus.misplacedKeyHolders, ...view.keyStatus.missingReplicas])
      const parts = [
        ...(outdated.some((id) => !withWrongKeys.has(id)) ? ['routing tables'] : []),
        ...(withWrongKeys.size > 0 ? ['replicas'] : []),
      ]
      return {
        kind: 'tablesOutdated',
        outcome: `${capitalize(parts.join(' or '))} are outdated at ${formatCount(outdated.length, 'node')}${formatInsteadOf(causes)}`,
        detail: describeDeadContacts(),
        ...explainMissedUpdate(run, rules, causes, outdated),
      }
    },
  }
}
