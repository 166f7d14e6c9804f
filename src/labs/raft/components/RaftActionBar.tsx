import { findByName } from '../../../engine/text/collections.ts'
import { findRaftLeader } from '../../../protocols/raft/cluster.ts'
import { performAction } from '../../../store/session/performAction.ts'
import { checkboxesField, choiceField, textField } from '../../../ui/controls/actionFields.ts'
import { ActionBar } from '../../../ui/stage/ActionBar.tsx'
import { createPartitionEntry } from '../../../ui/stage/faultEntries.ts'
import type { RaftServerViewModel, RaftViewModel } from '../model/raftViewModel.ts'
import { getRaftTimerMenuItems, suggestValueToWrite } from './menuItems.ts'

const MEMBERS_HINT =
  'Select the servers that will be voting members. The other servers keep running, but do not vote. To add servers, use the “Servers” setting.'

/**
 * The action bar: client requests and faults that the user can trigger at any step. Each server's menu has more
 * actions.
 */
export function RaftActionBar({ model }: { model: RaftViewModel }) {
  const { frame, config, servers } = model
  const leader =
    findByName(servers, findRaftLeader(frame)?.[0]) ??
    servers.find(({ isUp }) => isUp) ??
    (servers[0] as RaftServerViewModel)
  const requestFields = [choiceField('client', 'Client', config.clients), textField('key', 'Key', 'x')]
  const serverFields = (preferred: string | undefined) => [choiceField('node', 'Server', config.servers, preferred)]
  const { members } = leader.configuration
  const membersLabel = `Voting members (currently ${members.length} of ${servers.length} servers)`
  const minority = [config.clients[0], ...config.servers.slice(0, Math.floor(servers.length / 2))]
  return (
    <ActionBar
      actions={[
        {
          label: 'Write a value',
          fields: [...requestFields, textField('value', 'Value', suggestValueToWrite(model))],
          onSubmit: { do: 'put' },
        },
        { label: 'Crash a server', isFault: true, fields: serverFields(leader.name), onSubmit: { do: 'crash' } },
        createPartitionEntry(frame, minority, { healLabel: 'Heal' }),
      ]}
      more={[
        { label: 'Read a value', fields: requestFields, onSubmit: { do: 'get' } },
        {
          label: 'Change the members',
          fields: [
            { ...checkboxesField('members', membersLabel, config.servers, members.join(',')), hint: MEMBERS_HINT },
          ],
          onSubmit: ({ members }) => performAction({ do: 'change', members: members ? members.split(',') : [] }),
          submitLabel: () => 'Request membership change',
        },
        getRaftTimerMenuItems(model),
      ]}
    />
  )
}
