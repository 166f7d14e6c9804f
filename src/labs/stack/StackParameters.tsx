import type { StackConfig } from '../../protocols/stack/config.ts'
import type { StackPartName } from '../../protocols/stack/names.ts'
import { editScenario } from '../../store/editScenario.ts'
import { useSession } from '../../store/session.ts'
import { LabeledSelect } from '../../ui/Choice.tsx'
import { SeedStepper } from '../../ui/SeedStepper.tsx'
import { NumberStepper } from '../../ui/Stepper.tsx'
import { fewestMachines, withMachines, withPart } from './edits.ts'

const setting = (what: string, part: StackPartName, field: string) => (value: number | string) =>
  editScenario(`“${what}”`, (old) => withPart(old, part, { [field]: Number(value) }))

/** Form fields for the stack's parameters. A change reruns the scenario immediately. */
export function StackParameters() {
  const scenario = useSession(({ opened }) => opened?.scenario)
  if (scenario?.lab !== 'stack') return null
  const {
    machines: { count },
    parts: { mapreduce, mesos, chord, quorum },
  } = scenario.config as StackConfig
  const sizes = [
    [
      'HDFS replicas',
      'Replication factor: the number of machines that store each block',
      'mapreduce',
      'replication',
      mapreduce.replication,
      count,
    ],
    ['N', 'Number of replicas that store each word count', 'quorum', 'n', quorum.n, Math.min(7, count)],
    ['W', 'Write quorum: the number of replicas that must acknowledge a write', 'quorum', 'w', quorum.w, quorum.n],
    ['R', 'Read quorum: the number of replicas that must reply to a read', 'quorum', 'r', quorum.r, quorum.n],
  ] as const
  const clocks = [
    ['Worker timeout', 'mapreduce', 'timeout_s', mapreduce.timeout_s, [6, 10, 20, 30]],
    ['Agent report interval', 'mesos', 'report_interval_s', mesos.report_interval_s, [1, 3, 5, 15]],
    ['Datanode timeout', 'mapreduce', 'datanode_timeout_s', mapreduce.datanode_timeout_s, [6, 15, 30, 60]],
    ['Stabilization interval', 'chord', 'stabilize_s', chord.stabilize_s, [1, 3, 5, 10]],
  ] as const
  return (
    <>
      <NumberStepper
        label="Machines"
        title="Number of machines. You cannot remove a machine that an action in this scenario refers to"
        value={count}
        min={fewestMachines(scenario)}
        max={8}
        onChange={(to) => editScenario('machines', (old) => withMachines(old, to))}
      />
      {sizes.map(([what, title, part, field, value, most]) => (
        <NumberStepper
          key={field}
          label={what}
          title={title}
          value={value}
          min={1}
          max={most}
          onChange={setting(what, part, field)}
        />
      ))}
      {clocks.map(([what, part, field, value, usual]) => (
        <LabeledSelect
          key={field}
          label={what}
          options={Object.fromEntries([...usual, value].map((s) => [s, `${s} s`]))}
          value={String(value)}
          onChange={setting(what, part, field)}
        />
      ))}
      <SeedStepper />
    </>
  )
}
