import type { World } from '../../../engine/kernel/world.ts'
import { leadingMasterState } from '../../../protocols/mesos/leader.ts'
import { formatResources, NO_RESOURCES } from '../../../protocols/mesos/resources.ts'
import type { MesosState } from '../../../protocols/mesos/state.ts'
import { DataTable, TableView } from '../../../ui/stage/TableView.tsx'
import { getMesosParticipants } from '../model/participants.ts'

/** The cluster as tables, for screen readers and for reading exact values. */
export function MesosTableView({ world }: { world: World<MesosState> }) {
  const master = leadingMasterState(world)
  const { agents, frameworks } = getMesosParticipants(world)
  const hasJobs = frameworks.some((name) => {
    const state = world.state(name)
    return state?.role === 'framework' && Object.values(state.tasks).some(({ job }) => job !== null)
  })
  return (
    <TableView>
      <DataTable
        caption={'Agents, as recorded by the master'}
        titles={['Agent', 'Status', 'Capacity', 'Allocated', 'Offered', 'Free', 'Tasks']}
      >
        {agents.map(({ name, total }) => {
          const entry = master.agents[name]
          const status = world.status(name) === 'up' ? (entry?.state ?? 'not registered') : 'down'
          return (
            <tr key={name} data-row={name} data-status={world.status(name)}>
              <th scope="row">{name}</th>
              <td>{status}</td>
              <td>{formatResources(total)}</td>
              <td data-field="allocated">{formatResources(entry?.allocated ?? NO_RESOURCES)}</td>
              <td data-field="offered">{formatResources(entry?.offered ?? NO_RESOURCES)}</td>
              <td data-field="free">{formatResources(entry?.free ?? NO_RESOURCES)}</td>
              <td>{entry?.tasks.map(({ framework, task }) => `${framework} ${task}`).join(', ') || 'none'}</td>
            </tr>
          )
        })}
      </DataTable>
      <DataTable
        caption={'Tasks of each framework'}
        titles={['Framework', 'Task', ...(hasJobs ? ['Job'] : []), 'Resources', 'State', 'Agent']}
      >
        {frameworks.flatMap((framework) => {
          const state = world.state(framework)
          if (state?.role !== 'framework') return []
          return Object.entries(state.tasks).map(([name, task]) => (
            <tr key={`${framework} ${name}`} data-row={`${framework} ${name}`}>
              <th scope="row">{framework}</th>
              <td>{name}</td>
              {hasJobs && <td data-field="job">{task.job ?? ''}</td>}
              <td>{formatResources(task)}</td>
              <td data-field="state">{task.state}</td>
              <td>{task.agent ?? ''}</td>
            </tr>
          ))
        })}
      </DataTable>
    </TableView>
  )
}
