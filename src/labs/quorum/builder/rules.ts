import type { Frame } from '../../../engine/record/frame.ts'
import { sentenceToText } from '../../../engine/record/stepNote.ts'
import { clientInSentence, formatReplicaNames } from '../../../narration/quorum/phrases.ts'
import type { QuorumAction, QuorumConfig } from '../../../protocols/quorum/config.ts'
import { type QuorumNodeState, truncateQuorumLabel } from '../../../protocols/quorum/messages.ts'
import type { BuilderRules } from '../../../scene/builder/builderRules.ts'
import { describeQuorumActivity } from './activitySentence.ts'
import { describeQuorumChange } from './changeSentence.ts'

const TIMEOUT_PLAYBACK_ms = 3000

function nameQuorumGesture([action]: readonly QuorumAction[], before: Frame<QuorumNodeState>): string | undefined {
  const nameNode = (node: string | number) =>
    before.state(node)?.role === 'replica' ? `replica ${node}` : sentenceToText(clientInSentence(node))
  switch (action?.do) {
    case 'put':
      return `started a write of ${truncateQuorumLabel(action.value)}${action.w ? ` with W = ${action.w}` : ''}`
    case 'get': {
      const { r, from } = action
      return `started a read${r ? ` with R = ${r}` : ''}${from ? ` that asks ${formatReplicaNames(from)} first` : ''}`
    }
    case 'crash':
      return `crashed ${nameNode(action.node)}`
    case 'recover':
      return `recovered ${nameNode(action.node)}`
    case 'wipe':
      return `erased the disk of replica ${action.node}`
    case 'refuse':
      return `made replica ${action.node} ${action.count > 0 ? 'refuse its next write' : 'accept writes again'}`
    case 'antiEntropy':
      return `started anti-entropy between ${action.node} and ${action.with}`
    case 'clockSkew': {
      const { node, ms } = action
      const clock = `the clock of ${nameNode(node)}`
      return ms === 0 ? `reset ${clock}` : `set ${clock} ${Math.abs(ms)} ms ${ms > 0 ? 'ahead' : 'behind'}`
    }
    default:
      return undefined
  }
}

export const quorumBuilderRules: BuilderRules<QuorumNodeState, QuorumConfig, QuorumAction> = {
  findRate: ({ config }) => config.timeout_ms / TIMEOUT_PLAYBACK_ms,
  // A request is only two messages long, and the user needs time to crash a replica in between.
  messagePlayback_ms: 1200,
  nameGesture: nameQuorumGesture,
  describeActivity: describeQuorumActivity,
  describeChange: describeQuorumChange,
}
