import type { Address } from '../../../engine/kernel/role.ts'
import type { ScenarioAction } from '../../../engine/scenario/scenario.ts'
import { areRaftTimersFrozen } from '../../../protocols/raft/cluster.ts'
import type { RaftState } from '../../../protocols/raft/state.ts'
import { performAction } from '../../../store/session/performAction.ts'
import type { MenuItem } from '../../../ui/menus/ContextMenu.tsx'
import type { RaftViewModel } from '../model/raftViewModel.ts'

interface ActionMenuItem extends MenuItem {
  /** Performs the action and returns whether it succeeded. */
  run(): boolean
}

const createMenuItem = (label: string, hint: string, action: ScenarioAction, steps = 1): ActionMenuItem => ({
  label,
  hint,
  run: () => performAction(action, steps),
})

/** Returns a value that distinguishes the next put from earlier puts. */
export const getNextRaftPutValue = ({ frame, servers }: RaftViewModel): string =>
  String(Math.max(frame.operations.length, ...servers.map(({ log }) => log.length)) + 1)

/**
 * Returns the action that starts a node again: Resume if it is paused, Recover if it has crashed, or Restart if it is
 * running.
 */
export function getRaftRecoverAction(node: Address, { frame }: RaftViewModel): ActionMenuItem {
  const s = frame.state(node) as RaftState
  if (frame.status(node) === 'up')
    return {
      label: 'Restart',
      hint: 'Crash the node and recover it immediately',
      // These are two separate calls. In a single action list, the recovery would wait until the other nodes had
      // reacted to the crash.
      run: () => performAction({ do: 'crash', node }) && performAction({ do: 'recover', node }),
    }
  return s.role !== 'client' && s.isPaused
    ? createMenuItem('Resume', 'Let the paused server continue with its state unchanged', { do: 'recover', node })
    : createMenuItem('Recover', 'Start again with the state saved on disk', { do: 'recover', node })
}

export const getRaftPauseAction = (node: Address): ActionMenuItem =>
  createMenuItem('Pause', 'Stop the server but keep its whole state', { do: 'pause', node }, 2)

/** Returns the actions currently available for a node, the most common first. */
export function getRaftNodeActions(node: Address, picture: RaftViewModel): MenuItem[] {
  const s = picture.frame.state(node) as RaftState
  if (picture.frame.status(node) !== 'up') return [getRaftRecoverAction(node, picture)]
  const crash = createMenuItem('Crash', 'Stop the node; a server loses all state that is not saved on disk', {
    do: 'crash',
    node,
  })
  const sender = s.role === 'client' ? { client: node } : { via: node }
  const value = getNextRaftPutValue(picture)
  const put = createMenuItem('Put', `Write x = ${value}`, { do: 'put', key: 'x', value, ...sender })
  const get = createMenuItem('Get', 'Read the value of x', { do: 'get', key: 'x', ...sender })
  if (s.role === 'client') return [put, get, crash]
  const isLeader = s.role === 'leader'
  const followers = isLeader && s.isHeld ? picture.config.servers.filter((name) => name !== node) : []
  return [
    ...(isLeader
      ? [put, crash]
      : [createMenuItem('Time out', 'Start an election now', { do: 'timeout', node }), crash, put]),
    get,
    ...followers.map((to) => createMenuItem(`Replicate to ${to}`, '', { do: 'replicate', node, to })),
    getRaftPauseAction(node),
    getRaftRecoverAction(node, picture),
    {
      ...createMenuItem('Take a snapshot', 'Replace the applied log entries with a snapshot', { do: 'snapshot', node }),
      disabled: s.commitIndex <= s.snapshot.lastIncludedIndex,
    },
  ]
}

/** Returns the actions that affect the timers of all nodes. */
export function getRaftTimerActions({ frame, config }: RaftViewModel): MenuItem[] {
  const steps = frame.addresses.length
  if (areRaftTimersFrozen(frame))
    return [createMenuItem('Unfreeze timers', 'Resume heartbeats and election timeouts', { do: 'release' }, steps)]
  const ms = config.timeout_ms + config.spread_ms
  return [
    createMenuItem(
      'Freeze timers',
      'Stop all heartbeats and timeouts. Then use each server’s menu to start elections and send entries.',
      { do: 'hold' },
      steps,
    ),
    createMenuItem(`Extend the run by ${ms} ms`, 'Extend the run by at least this time, then step or play', {
      do: 'advance',
      seconds: ms / 1000,
    }),
  ]
}
