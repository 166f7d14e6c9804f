import type { Address } from '../../../engine/kernel/role.ts'
import { isNodeUp } from '../../../engine/kernel/world.ts'
import { withoutItem } from '../../../engine/text/collections.ts'
import { hasLiveRaftNodeWithFrozenTimers } from '../../../protocols/raft/cluster.ts'
import type { RaftNodeState } from '../../../protocols/raft/state.ts'
import { performAction } from '../../../store/session/performAction.ts'
import type { MenuItem } from '../../../ui/menus/ContextMenu.tsx'
import { type ActionMenuItem, asPrimaryItem, createActionMenuItem } from '../../../ui/stage/nodeMenu.ts'
import type { RaftViewModel } from '../model/raftViewModel.ts'

/** Returns a value for the next write that differs from the values suggested for earlier writes. */
export const suggestValueToWrite = ({ frame, longestLogLength }: RaftViewModel): string =>
  String(Math.max(frame.operations.length, longestLogLength) + 1)

/**
 * Returns the action that starts a node again: Resume if it is paused, Recover if it has crashed, or Restart if it is
 * running.
 */
function getRaftRecoverMenuItem(node: Address, { frame }: RaftViewModel): ActionMenuItem {
  const s = frame.state(node) as RaftNodeState
  if (isNodeUp(frame, node))
    return {
      label: 'Restart',
      hint: 'Crash the node and recover it immediately',
      action: { do: 'recover', node },
      // These are two separate calls. If both actions were performed in one call, the recovery would wait until the
      // other nodes had reacted to the crash.
      run: () => performAction({ do: 'crash', node }) && performAction({ do: 'recover', node }),
    }
  return s.role !== 'client' && s.isPaused
    ? createActionMenuItem('Resume', 'Let the paused server continue with its state unchanged', { do: 'recover', node })
    : createActionMenuItem('Recover', 'Start again with the state saved on disk', { do: 'recover', node })
}

const getRaftPauseMenuItem = (node: Address): ActionMenuItem =>
  createActionMenuItem('Pause', 'Stop the server but keep its whole state', { do: 'pause', node }, 2)

/** Returns the actions currently available for a node, the most common first. */
export function getRaftNodeMenuItems(node: Address, model: RaftViewModel): MenuItem[] {
  const s = model.frame.state(node) as RaftNodeState
  if (!isNodeUp(model.frame, node)) return [getRaftRecoverMenuItem(node, model)]
  const crash = createActionMenuItem('Crash', 'Stop the node; a server loses all state that is not saved on disk', {
    do: 'crash',
    node,
  })
  const sender = s.role === 'client' ? { client: node } : { via: node }
  const value = suggestValueToWrite(model)
  const put = createActionMenuItem('Put', `Write x = ${value}`, { do: 'put', key: 'x', value, ...sender })
  const get = createActionMenuItem('Get', 'Read the value of x', { do: 'get', key: 'x', ...sender })
  if (s.role === 'client') return [put, get, crash].map(asPrimaryItem)
  const timeOut = createActionMenuItem('Time out', 'Start an election now', { do: 'timeout', node })
  const isLeader = s.role === 'leader'
  const followers = isLeader && s.isHeld ? withoutItem(model.config.servers, node) : []
  return [
    ...(isLeader ? [put, crash].map(asPrimaryItem) : [asPrimaryItem(timeOut), asPrimaryItem(crash), put]),
    get,
    ...followers.map((to) => createActionMenuItem(`Replicate to ${to}`, '', { do: 'replicate', node, to })),
    getRaftPauseMenuItem(node),
    getRaftRecoverMenuItem(node, model),
    {
      ...createActionMenuItem('Take a snapshot', 'Replace the applied log entries with a snapshot', {
        do: 'snapshot',
        node,
      }),
      disabled: s.commitIndex <= s.snapshot.lastIncludedIndex,
    },
  ]
}

/** Returns the actions that affect the timers of all nodes. */
export function getRaftTimerMenuItems({ frame, config }: RaftViewModel): MenuItem[] {
  const steps = frame.addresses.length
  if (hasLiveRaftNodeWithFrozenTimers(frame))
    return [
      createActionMenuItem('Unfreeze timers', 'Resume heartbeats and election timeouts', { do: 'release' }, steps),
    ]
  const ms = config.timeout_ms + config.spread_ms
  return [
    createActionMenuItem(
      'Freeze timers',
      'Stop all heartbeats and timeouts. Then click a server to start elections and send entries.',
      { do: 'hold' },
      steps,
    ),
    createActionMenuItem(`Extend the run by ${ms} ms`, 'Extend the run by at least this time, then step or play', {
      do: 'advance',
      seconds: ms / 1000,
    }),
  ]
}
