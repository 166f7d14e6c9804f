import { isNodeUp } from '../../../engine/kernel/world.ts'
import { formatShortMesosTask } from '../../../narration/mesos/taskLabels.ts'
import { leadingMasterState } from '../../../protocols/mesos/leader.ts'
import { formatResourcesInWords, NO_RESOURCES } from '../../../protocols/mesos/resources.ts'
import { frameworkStateOf, type MesosWorld } from '../../../protocols/mesos/world.ts'
import { DataTable, TableView } from '../../../ui/stage/TableView.tsx'
import { getMesosAgentsAndFrameworks } from '../model/participants.ts'

/** The cluster as tables, for screen readers and for reading exact values. */
export function MesosTableView({ world }: { world: MesosWorld }) {
  const master = leadingMasterState(world)
  const { agents, frameworks } = getMesosAgentsAndFrameworks(world)
  const tasksOf = (framework: string) => Object.entries(frameworkStateOf(world, framework).tasks)
  const hasJobs = frameworks.flatMap(tasksOf).some(([, { job }]) => job !== null)
  return (
    <TableView>
      <DataTable
        caption="Agents, as recorded by the master"
        titles={[
          'Agent',
          'Status',
          'Capacity',
          { title: 'Allocated', field: 'allocated' },
          { title: 'Offered', field: 'offered' },
          { title: 'Free', field: 'free' },
          'Tasks',
        ]}
        rows={agents.map(({ name, total }) => {
          const entry = master.agents[name]
          const status = isNodeUp(world, name) ? (entry?.state ?? 'not registered') : 'down'
          const amounts = [total, entry?.allocated, entry?.offered, entry?.free].map((amount) =>
            formatResourcesInWords(amount ?? NO_RESOURCES),
          )
          const tasks =
            entry?.tasks
              .map(({ framework, task }) => `${framework} ${formatShortMesosTask(world, framework, task)}`)
              .join(', ') || 'none'
          return { 'data-row': name, 'data-status': world.status(name), cells: [name, status, ...amounts, tasks] }
        })}
      />
      <DataTable
        caption="Tasks of each framework"
        titles={[
          'Framework',
          'Task',
          hasJobs && { title: 'Job', field: 'job' },
          'Resources',
          { title: 'State', field: 'state' },
          'Agent',
        ]}
        rows={frameworks.flatMap((framework) =>
          tasksOf(framework).map(([name, task]) => ({
            'data-row': `${framework} ${name}`,
            cells: [
              framework,
              formatShortMesosTask(world, framework, name),
              task.job,
              formatResourcesInWords(task),
              task.state,
              task.agent,
            ],
          })),
        )}
      />
    </TableView>
  )
}
