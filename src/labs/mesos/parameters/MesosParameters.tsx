import { fromSeconds } from '../../../engine/kernel/time.ts'
import { ALLOCATION_MODULES } from '../../../protocols/mesos/allocator/modules.ts'
import { type AllocatorName, MESOS_LIMITS, type MesosConfig } from '../../../protocols/mesos/scenario/config.ts'
import { toAgentSpecs } from '../../../protocols/mesos/scenario/specs.ts'
import { useSession } from '../../../store/session/session.ts'
import { LabeledSelect } from '../../../ui/controls/LabeledSelect.tsx'
import { NumberStepper } from '../../../ui/controls/NumberStepper.tsx'
import { editMesosConfig } from './editConfig.ts'
import { QuotaParameters } from './QuotaParameters.tsx'
import { withAgentCount, withFrameworkCount } from './resizeCluster.ts'

const ALLOCATOR_TITLES = Object.fromEntries(
  Object.entries(ALLOCATION_MODULES).map(([name, { title }]) => [name, title]),
) as Record<AllocatorName, string>

/** The controls for the cluster's parameters. Each change runs the scenario again immediately. */
export function MesosParameters() {
  const scenario = useSession((session) => session.opened?.scenario)
  if (scenario === undefined) return null
  const config = scenario.config as MesosConfig
  return (
    <>
      <NumberStepper
        label="Agents"
        title="Number of agents (machines) in the cluster"
        value={toAgentSpecs(config.agents).length}
        min={1}
        max={MESOS_LIMITS.agents}
        onChange={(count) => editMesosConfig('agents', (old) => withAgentCount(old, count))}
      />
      <NumberStepper
        label="Frameworks"
        title="Number of frameworks that share the cluster"
        value={config.frameworks.length}
        min={1}
        max={MESOS_LIMITS.frameworks}
        onChange={(count) => editMesosConfig('frameworks', (old) => withFrameworkCount(old, count))}
      />
      {config.scheduler === 'mesos' && <MasterParameters config={config} />}
    </>
  )
}

/** The controls for the allocation module, the allocation interval and the quotas. */
function MasterParameters({ config }: { config: MesosConfig }) {
  return (
    <>
      <LabeledSelect
        label="Allocation module"
        options={ALLOCATOR_TITLES}
        value={config.allocator}
        onChange={(allocator) => editMesosConfig('the allocation module', (old) => ({ ...old, allocator }))}
      />
      <AllocationIntervalStepper
        config={config}
        onChange={(seconds) =>
          editMesosConfig('the allocation interval', (old) => ({ ...old, allocation_interval_s: seconds }))
        }
      />
      <QuotaParameters />
    </>
  )
}

/** Edits whole seconds only. It is hidden if the scenario has a fractional interval. */
function AllocationIntervalStepper({ config, onChange }: { config: MesosConfig; onChange(seconds: number): void }) {
  const { allocation_interval_s: seconds } = config
  if (fromSeconds(seconds) % fromSeconds(1) !== 0) return null
  return (
    <NumberStepper
      label="Interval (s)"
      title="How often the master offers free resources to the frameworks, in seconds"
      value={seconds}
      min={1}
      max={60}
      onChange={onChange}
    />
  )
}
