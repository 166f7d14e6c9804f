import { findRaftLeader } from '../../../protocols/raft/cluster.ts'
import { partitionNodes } from '../../../store/session/partitionNodes.ts'
import { performAction } from '../../../store/session/performAction.ts'
import { ActionForm, type ActionFormField } from '../../../ui/controls/ActionForm.tsx'
import { Button } from '../../../ui/controls/Button.tsx'
import { MoreActionsMenu } from '../../../ui/menus/MoreActionsMenu.tsx'
import { useExclusiveOpen } from '../../../ui/menus/useExclusiveOpen.ts'
import { PhoneViewMenu } from '../../../ui/stage/ViewMenu.tsx'
import { RAFT_LAYERS } from '../model/layers.ts'
import type { RaftServerView, RaftViewModel } from '../model/raftViewModel.ts'
import styles from '../panes/panes.module.css'
import { getNextRaftPutValue, getRaftPauseAction, getRaftRecoverAction, getRaftTimerActions } from './menuItems.ts'

const createChoiceField = (
  name: string,
  label: string,
  options: readonly string[],
  initial = options[0] ?? '',
): ActionFormField => ({
  name,
  label,
  kind: 'choice',
  options,
  initial,
})

/**
 * The action bar: client requests and faults that the user can trigger at any step. Each server's menu has more
 * actions.
 */
export function RaftActions({ picture }: { picture: RaftViewModel }) {
  const { frame, config, servers } = picture
  const opening = useExclusiveOpen()
  const form = (
    label: string,
    fields: ActionFormField[],
    onSubmit: (values: Readonly<Record<string, string>>) => boolean,
    submitLabel?: (values: Readonly<Record<string, string>>) => string,
  ) => <ActionForm label={label} fields={fields} onSubmit={onSubmit} submitLabel={submitLabel} {...opening(label)} />
  const performerFor = (verb: string) => (values: object) => performAction({ do: verb, ...values })
  const leader =
    servers.find(({ name }) => name === findRaftLeader(frame)?.[0]) ??
    servers.find(({ isUp }) => isUp) ??
    (servers[0] as RaftServerView)
  const down = servers.find(({ isUp }) => !isUp) ?? leader
  const follower = servers.find(({ s, isUp }) => isUp && s.role !== 'leader')
  const requestFields: ActionFormField[] = [
    createChoiceField('client', 'Client', config.clients),
    { name: 'key', label: 'Key', kind: 'text', initial: 'x' },
  ]
  const minority = [config.clients[0], ...config.servers.slice(0, Math.floor(servers.length / 2))]
  return (
    <div className={styles.actions}>
      {form(
        'Write a value',
        [...requestFields, { name: 'value', label: 'Value', kind: 'text', initial: getNextRaftPutValue(picture) }],
        performerFor('put'),
      )}
      {form(
        'Crash a server',
        [createChoiceField('node', 'Server', config.servers, leader.name)],
        performerFor('crash'),
      )}
      {frame.networkPartition ? (
        <Button onClick={() => performAction({ do: 'heal' })}>Heal the network</Button>
      ) : (
        form(
          'Partition the network',
          [
            {
              name: 'side',
              label: 'Nodes on one side of the partition',
              kind: 'set',
              options: frame.addresses.map(String),
              initial: minority.join(','),
            },
          ],
          ({ side }) => partitionNodes(frame.addresses, side),
        )
      )}
      <MoreActionsMenu>
        {form('Read a value', requestFields, performerFor('get'))}
        {form(
          'Start an election',
          [createChoiceField('node', 'Server', config.servers, follower?.name)],
          performerFor('timeout'),
        )}
        {form('Pause a server', [createChoiceField('node', 'Server', config.servers, leader.name)], ({ node = '' }) =>
          getRaftPauseAction(node).run(),
        )}
        {form(
          `${getRaftRecoverAction(down.name, picture).label} a server`,
          [createChoiceField('node', 'Server', config.servers, down.name)],
          ({ node = '' }) => getRaftRecoverAction(node, picture).run(),
          ({ node = '' }) => `${getRaftRecoverAction(node, picture).label} ${node}`,
        )}
        {form(
          'Change the members',
          [
            {
              name: 'members',
              label: `Voting members (currently ${leader.configuration.members.length} of ${servers.length} servers)`,
              hint: 'Select the servers that will be voting members. The other servers keep running, but do not vote. To add servers, use the “Servers” setting.',
              kind: 'set',
              options: config.servers,
              initial: leader.configuration.members.join(','),
            },
          ],
          ({ members }) => performAction({ do: 'change', members: members ? members.split(',') : [] }),
          () => 'Request membership change',
        )}
        {getRaftTimerActions(picture).map((item) => (
          <Button key={item.label} title={item.hint} onClick={() => item.run()}>
            {item.label}
          </Button>
        ))}
      </MoreActionsMenu>
      <PhoneViewMenu layers={RAFT_LAYERS} />
    </div>
  )
}
