import { findRaftLeader } from '../../protocols/raft/cluster.ts'
import { partitionNodes } from '../../store/cutOff.ts'
import { performAction } from '../../store/perform.ts'
import { ActionForm, type ActionFormField } from '../../ui/ActionForm.tsx'
import { Button } from '../../ui/Button.tsx'
import { PhoneViewMenu } from '../../ui/LayerSwitches.tsx'
import { MoreActionsMenu } from '../../ui/MoreActions.tsx'
import { useExclusiveOpen } from '../../ui/useOneOpen.ts'
import { LAYERS } from './layers.ts'
import { comeBack, nextValue, stop, timeActions } from './menus.ts'
import styles from './panes/panes.module.css'
import type { Picture, Seen } from './picture/picture.ts'

const choice = (
  name: string,
  words: string,
  options: readonly string[],
  initial = options[0] ?? '',
): ActionFormField => ({
  name,
  label: words,
  kind: 'choice',
  options,
  initial,
})

/**
 * The action bar: client requests and faults that the user can trigger at any step. Each server's menu has more
 * actions.
 */
export function RaftActions({ picture }: { picture: Picture }) {
  const { frame, config, servers } = picture
  const opening = useExclusiveOpen()
  const form = (
    words: string,
    fields: ActionFormField[],
    onSubmit: (values: Readonly<Record<string, string>>) => boolean,
    submitLabel?: (values: Readonly<Record<string, string>>) => string,
  ) => <ActionForm label={words} fields={fields} onSubmit={onSubmit} submitLabel={submitLabel} {...opening(words)} />
  const doing = (verb: string) => (values: object) => performAction({ do: verb, ...values })
  const leader =
    servers.find(({ name }) => name === findRaftLeader(frame)?.[0]) ??
    servers.find(({ isUp }) => isUp) ??
    (servers[0] as Seen)
  const down = servers.find(({ isUp }) => !isUp) ?? leader
  const follower = servers.find(({ s, isUp }) => isUp && s.role !== 'leader')
  const asking: ActionFormField[] = [
    choice('client', 'Client', config.clients),
    { name: 'key', label: 'Key', kind: 'text', initial: 'x' },
  ]
  const minority = [config.clients[0], ...config.servers.slice(0, Math.floor(servers.length / 2))]
  return (
    <div className={styles.actions}>
      {form(
        'Write a value',
        [...asking, { name: 'value', label: 'Value', kind: 'text', initial: nextValue(picture) }],
        doing('put'),
      )}
      {form('Crash a server', [choice('node', 'Server', config.servers, leader.name)], doing('crash'))}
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
        {form('Read a value', asking, doing('get'))}
        {form('Start an election', [choice('node', 'Server', config.servers, follower?.name)], doing('timeout'))}
        {form('Pause a server', [choice('node', 'Server', config.servers, leader.name)], ({ node = '' }) =>
          stop(node).run(),
        )}
        {form(
          `${comeBack(down.name, picture).label} a server`,
          [choice('node', 'Server', config.servers, down.name)],
          ({ node = '' }) => comeBack(node, picture).run(),
          ({ node = '' }) => `${comeBack(node, picture).label} ${node}`,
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
        {timeActions(picture).map((item) => (
          <Button key={item.label} title={item.hint} onClick={() => item.run()}>
            {item.label}
          </Button>
        ))}
      </MoreActionsMenu>
      <PhoneViewMenu layers={LAYERS} />
    </div>
  )
}
