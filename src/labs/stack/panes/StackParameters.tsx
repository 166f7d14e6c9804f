import { createRecord } from '../../../engine/text/collections.ts'
import type { SubprotocolName } from '../../../protocols/stack/addresses.ts'
import { LabeledSelect } from '../../../ui/controls/LabeledSelect.tsx'
import { NumberStepper } from '../../../ui/controls/NumberStepper.tsx'
import { SecondarySettings } from '../../../ui/controls/SecondarySettings.tsx'
import { SeedStepper } from '../../../ui/controls/SeedStepper.tsx'
import { minMachineCount, withMachineCount, withSubprotocolConfig } from '../edits.ts'
import { editCombinedSystemsScenario, useCombinedSystemsScenario } from '../typedRun.ts'

const setting = (label: string, part: SubprotocolName, field: string) => (value: number | string) =>
  editCombinedSystemsScenario(`“${label}”`, (old) => withSubprotocolConfig(old, part, { [field]: Number(value) }))

/** Form fields for the stack's parameters. A change reruns the scenario immediately. */
export function StackParameters() {
  const scenario = useCombinedSystemsScenario()
  if (scenario === undefined) return null
  const { machines, parts } = scenario.config
  const { count } = machines
  const { mapreduce, mesos, chord, quorum } = parts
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
  const timingSettings = [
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
        min={minMachineCount(scenario)}
        max={8}
        onChange={(to) => editCombinedSystemsScenario('machines', (old) => withMachineCount(old, to))}
      />
      {sizes.map(([label, title, part, field, value, max]) => (
        <NumberStepper
          key={field}
          label={label}
          title={title}
          value={value}
          max={max}
          onChange={setting(label, part, field)}
        />
      ))}
      <SecondarySettings>
        {timingSettings.map(([label, part, field, value, presets]) => (
          <LabeledSelect
            key={field}
            label={label}
            options={createRecord([...presets, value], (s) => `${s} s`)}
            value={String(value)}
            onChange={setting(label, part, field)}
          />
        ))}
        <SeedStepper />
      </SecondarySettings>
    </>
  )
}
