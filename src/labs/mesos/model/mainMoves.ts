import type { MesosMessage } from '../../../protocols/mesos/messages.ts'
import type { MainMove, MainMoveSelector } from '../../../store/player/mainMoves.ts'

/** Messages that only keep the cluster running, such as heartbeats. */
const ROUTINE_MESSAGES = new Set<MesosMessage['kind']>([
  'report',
  'agentRegistered',
  'frameworkRegistered',
  'acknowledge',
  'suppress',
  'heartbeat',
  'alive',
  'registry',
])

export function isRoutineMesosMessage(message: MesosMessage): boolean {
  return ROUTINE_MESSAGES.has(message.kind) || (message.kind === 'statusUpdate' && message.update.state === 'running')
}

/** In the dominant share diagram, a task moves when the master allocates it. The diagram draws no messages. */
export const selectMovesOfShareDiagram: MainMoveSelector = (steps, recording) =>
  steps.flatMap(({ index, kind, messageId }): MainMove[] => {
    const message = kind === 'message' && messageId !== null && (recording.message(messageId)?.message as MesosMessage)
    return message && message.kind === 'accept' ? [{ step: index, phase: 'changing' }] : []
  })

/** Follows offers, replies and, if each agent has its own row, the messages to and from agents. */
export const selectMovesOfCluster =
  (hasRows: boolean): MainMoveSelector =>
  (steps, recording) => {
    const followed = (id: (typeof steps)[number]['messageId']) => {
      const message = id === null ? undefined : (recording.message(id)?.message as MesosMessage | undefined)
      if (message === undefined || isRoutineMesosMessage(message)) return undefined
      // A registration is worth a move only if the key step is about it.
      if (message.kind === 'registerFramework' && id !== steps.at(-1)?.messageId) return undefined
      return hasRows || ['offer', 'accept', 'decline'].includes(message.kind) ? message.kind : undefined
    }
    // The tasks for one agent share a card, which lands with the last of them.
    const lastLaunches = new Map(
      steps.filter(({ messageId }) => followed(messageId) === 'runTask').map(({ node, index }) => [node, index]),
    )
    return steps.flatMap(({ index, kind, node, messageId, sent }) => {
      const received = kind === 'message' ? followed(messageId) : undefined
      const sentKinds = sent.map(followed)
      const phases = [
        received !== undefined && (received !== 'runTask' || lastLaunches.get(node) === index) && 'landing',
        sentKinds.includes('offer') && 'changing',
        sentKinds.some((sentKind) => sentKind !== undefined) && 'settingOut',
      ] as const
      return phases.flatMap((phase) => (phase ? { step: index, phase } : []))
    })
  }
