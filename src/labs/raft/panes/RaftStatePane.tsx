import { findByName, withoutItem } from '../../../engine/text/collections.ts'
import { latestClusterConfiguration } from '../../../protocols/raft/log.ts'
import type { RaftClientState, RaftServerState } from '../../../protocols/raft/state.ts'
import { useSelectedNode } from '../../../ui/hooks/useSelectedNode.ts'
import { useNodeChipStyle } from '../../../ui/narration/useNodeChipStyle.ts'
import { InspectorField, NodeInspector } from '../../../ui/panes/NodeInspector.tsx'
import { ValueDiff } from '../../../ui/panes/ValueDiff.tsx'
import { getRaftNodeMenuItems } from '../components/menuItems.ts'
import {
  formatRaftMembers,
  formatRaftRole,
  formatRaftStateMachine,
  isRaftServerRequestingVotes,
} from '../model/text.ts'
import { useRaftViewModel } from '../model/useRaftViewModel.ts'
import styles from './panes.module.css'

/** Shows the selected node's state, using the variable names from Figure 2 of the Raft paper. */
export function RaftStatePane() {
  const model = useRaftViewModel()
  const selected = useSelectedNode()
  const toneOf = useNodeChipStyle()
  if (model === undefined) return null
  const { frame, servers, config } = model
  const name = selected ?? (config.servers[0] as string)
  const server = findByName(servers, name)
  const step = frame.last
  const now = frame.state(name)
  const [before, after] = (step?.node === name ? [step.before ?? now, step.after ?? now] : [now, now]) as [
    RaftServerState,
    RaftServerState,
  ]
  const shown = (read: (s: RaftServerState) => string | number | undefined) => {
    const [old, next] = [read(before), read(after)]
    return old === next || old === undefined ? next : <ValueDiff before={old} after={next ?? '–'} />
  }
  const field = (title: string, key: string, read: (s: RaftServerState) => string | number) => (
    <InspectorField title={title} name={key} wraps>
      {shown(read)}
    </InspectorField>
  )
  const members = (s: RaftServerState) => formatRaftMembers(latestClusterConfiguration(s, config.servers))
  // Whether the cluster has ever had a membership other than all servers. If not, the "members" row is omitted.
  const hasOtherMembers = config.members !== undefined || server?.log.some(({ command }) => command.do === 'configure')
  const followers = withoutItem(Object.keys(server?.s.nextIndex ?? {}), name)
  return (
    <div className={styles.state}>
      <NodeInspector
        address={name}
        tone={toneOf(name)}
        title={server ? `${formatRaftRole(server)}, term ${server.s.currentTerm}` : 'client'}
        actions={getRaftNodeMenuItems(name, model).slice(0, 2)}
      >
        {server === undefined ? (
          <>
            <InspectorField title="sends to" name="server">
              {(now as RaftClientState).server}
            </InspectorField>
            <InspectorField title="sequence no." name="seq">
              {(now as RaftClientState).seq}
            </InspectorField>
          </>
        ) : (
          <>
            {followers.length > 0 ? (
              (['nextIndex', 'matchIndex'] as const).map((key) => (
                <InspectorField key={key} title={key} name={key} wraps>
                  {followers.map((follower) => (
                    <span key={follower} className={styles.follower}>
                      <small>{follower}</small> {shown((s) => s[key][follower])}
                    </span>
                  ))}
                </InspectorField>
              ))
            ) : (
              <>
                {isRaftServerRequestingVotes(server)
                  ? field('votes', 'votes', (s) => s.votes.join(' ') || 'none')
                  : field('votedFor', 'votedFor', (s) => s.votedFor ?? 'none')}
                {hasOtherMembers && field('members', 'log', members)}
              </>
            )}
            <InspectorField title="commitIndex" name="commitIndex" wraps>
              <span className={styles.follower}>{shown((s) => s.commitIndex)}</span>
              <small className={styles.aside}>state machine</small>
              {shown(formatRaftStateMachine)}
            </InspectorField>
          </>
        )}
      </NodeInspector>
    </div>
  )
}
