import { createRecord } from '../../../engine/text/collections.ts'
import { MAX_RAFT_SERVERS } from '../../../protocols/raft/config.ts'
import { createConfigInputPropsFactory, editScenarioConfig } from '../../../store/session/editConfig.ts'
import { scenarioOfCurrentBranch } from '../../../store/session/openRun.ts'
import { useSession } from '../../../store/session/session.ts'
import { LabeledSelect } from '../../../ui/controls/LabeledSelect.tsx'
import { NumberStepper } from '../../../ui/controls/NumberStepper.tsx'
import { SecondarySettings } from '../../../ui/controls/SecondarySettings.tsx'
import { SeedStepper } from '../../../ui/controls/SeedStepper.tsx'
import { getMinRaftServerCount, withRaftServerCount } from '../model/scenarioEdits.ts'
import type { RaftRun } from '../typedRun.ts'
import { editRaftScenario } from '../typedRun.ts'

const NUMERIC_PARAMETERS = [
  ['timeout_ms', 'Minimum election timeout', [12, 25, 50, 100, 150, 300, 800], (ms: number) => `${ms} ms`],
  ['spread_ms', 'Random extra timeout', [0, 1, 5, 25, 50, 150, 300], (ms: number) => `${ms} ms`],
  [
    'snapshotEvery',
    'Take a snapshot',
    [0, 2, 3, 5, 10],
    (count: number) => (count > 0 ? `Every ${count} entries` : 'Never'),
  ],
  ['batch', 'Entries per message', [1, 2, 4, 16], String],
] as const

const SWITCHES = [
  ['preVote', 'Pre-vote'],
  ['readIndex', 'Read index'],
  ['noop', 'No-op after election'],
] as const

/** The controls for Raft's parameters. Each change reruns the scenario immediately. */
export function RaftParameterControls() {
  const scenario = useSession(({ opened }) => opened && scenarioOfCurrentBranch(opened as RaftRun))
  if (scenario?.lab !== 'raft') return null
  const { config } = scenario
  const bind = createConfigInputPropsFactory(config)
  const [minTimeout, extraTimeout, ...others] = NUMERIC_PARAMETERS.map(([field, label, presets, format]) => (
    <LabeledSelect
      key={field}
      label={label}
      options={createRecord([...presets, config[field]], (value) => format(value))}
      value={String(config[field])}
      onChange={(value) => editScenarioConfig(`“${label}”`, { [field]: Number(value) })}
    />
  ))
  return (
    <>
      <NumberStepper
        label="Servers"
        title="The number of servers at the start of the run. You cannot remove a server that appears in the scenario’s actions. To change the voting members during the run, use “Change the members”."
        value={config.servers.length}
        min={getMinRaftServerCount(scenario)}
        max={MAX_RAFT_SERVERS}
        onChange={(count) => editRaftScenario('servers', (old) => withRaftServerCount(old, count))}
      />
      {minTimeout}
      {extraTimeout}
      <SecondarySettings>
        {others}
        {SWITCHES.map(([field, label]) => (
          <LabeledSelect
            key={field}
            label={label}
            options={{ off: 'Off', on: 'On' }}
            value={config[field] ? 'on' : 'off'}
            onChange={(value) => editScenarioConfig(`“${label}”`, { [field]: value === 'on' })}
          />
        ))}
        <LabeledSelect
          label="Membership changes"
          options={{ joint: 'Joint consensus', single: 'One server at a time', direct: 'Direct (unsafe)' }}
          {...bind('membership', 'membership')}
        />
        <SeedStepper />
      </SecondarySettings>
    </>
  )
}
