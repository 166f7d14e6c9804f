import { Suspense, useState } from 'react'
import { secondsToMicroseconds } from '../../../engine/kernel/time.ts'
import { inclusiveIntegerRange, indexItemsBy } from '../../../engine/text/collections.ts'
import { mapRecordValues } from '../../../protocols/collections.ts'
import { ALLOCATION_MODULES } from '../../../protocols/mesos/allocator/modules.ts'
import {
  formatResourcesInWords,
  RESOURCE_KINDS,
  type Resources,
  resourceAmount,
  roundToThousandths,
  sumResources,
} from '../../../protocols/mesos/resources.ts'
import { MESOS_LIMITS, type MesosConfig } from '../../../protocols/mesos/scenario/config.ts'
import { toAgentSpecs } from '../../../protocols/mesos/scenario/specs.ts'
import { createConfigInputPropsFactory } from '../../../store/session/editConfig.ts'
import { LabeledSelect } from '../../../ui/controls/LabeledSelect.tsx'
import { NumberStepper } from '../../../ui/controls/NumberStepper.tsx'
import { SecondarySettings } from '../../../ui/controls/SecondarySettings.tsx'
import { lazyComponent } from '../../../ui/lazyComponent.ts'
import { editMesosConfig, useMesosScenario } from '../typedRun.ts'
import { editRoleQuota, listRoleQuotas } from './frameworkSettings.ts'
import { withAgentCount, withFrameworkCount } from './resizeCluster.ts'

const ClusterSettings = lazyComponent(async () => (await import('./ClusterSettings.tsx')).ClusterSettings)

const optionValue = (kept: Resources | undefined): string =>
  kept === undefined ? 'none' : RESOURCE_KINDS.map((kind) => resourceAmount(kept, kind)).join('/')

/** Sets a role’s guaranteed resources, in eighths of the cluster. A change runs the scenario again. */
function QuotaParameters() {
  const scenario = useMesosScenario()
  const [chosen, choose] = useState<string>()
  const quotas = scenario === undefined ? [] : listRoleQuotas(scenario)
  const quota = quotas.find(({ role }) => role === chosen) ?? quotas.find(({ kept }) => kept !== undefined) ?? quotas[0]
  if (scenario === undefined || quota === undefined) return null
  const total = sumResources(toAgentSpecs(scenario.config.agents))
  const eighths = inclusiveIntegerRange(1, 8).map((count) => scaleResources(total, count / 8))
  const choices = indexItemsBy([undefined, quota.kept, ...eighths], (kept) => optionValue(kept))
  return (
    <>
      <LabeledSelect
        label="Role for the quota"
        options={Object.fromEntries(quotas.map(({ role }) => [role, role]))}
        value={quota.role}
        onChange={choose}
      />
      <LabeledSelect
        label="Quota"
        options={Object.fromEntries(
          [...choices].map(([value, kept]) => [value, kept === undefined ? 'none' : formatResourcesInWords(kept)]),
        )}
        value={optionValue(quota.kept)}
        onChange={(value) => editRoleQuota(quota.role, choices.get(value))}
      />
    </>
  )
}

const scaleResources = ({ cpus, mem_gb }: Resources, part: number): Resources => ({
  cpus: roundToThousandths(cpus * part),
  mem_gb: roundToThousandths(mem_gb * part),
})

const ALLOCATOR_TITLES = mapRecordValues(ALLOCATION_MODULES, ({ title }) => title)

const REGISTRATION_TITLES = { inOrder: 'in order', together: 'together' } as const

/** The controls for the cluster's parameters. Each change runs the scenario again immediately. */
export function MesosParameterControls() {
  const scenario = useMesosScenario()
  if (scenario === undefined) return null
  const { config } = scenario
  return (
    <>
      <NumberStepper
        label="Agents"
        title="Number of agents (machines) in the cluster"
        value={toAgentSpecs(config.agents).length}
        max={MESOS_LIMITS.agents}
        onChange={(count) => editMesosConfig('agents', (old) => withAgentCount(old, count))}
      />
      <NumberStepper
        label="Frameworks"
        title="Number of frameworks that share the cluster"
        value={config.frameworks.length}
        max={MESOS_LIMITS.frameworks}
        onChange={(count) => editMesosConfig('frameworks', (old) => withFrameworkCount(old, count))}
      />
      <SecondarySettings>
        <Suspense>
          <ClusterSettings scenario={scenario} />
        </Suspense>
      </SecondarySettings>
      {config.scheduler === 'mesos' && <MasterParameters config={config} />}
    </>
  )
}

/** The controls for the allocation module, the registration, the allocation interval and the quotas. */
function MasterParameters({ config }: { config: MesosConfig }) {
  const bind = createConfigInputPropsFactory(config)
  // The control for the allocation interval accepts only whole seconds, so it is hidden for an interval such as 0.5 s.
  const hasWholeInterval = secondsToMicroseconds(config.allocation_interval_s) % secondsToMicroseconds(1) === 0
  return (
    <>
      <LabeledSelect
        label="Allocation module"
        options={ALLOCATOR_TITLES}
        {...bind('allocator', 'the allocation module')}
      />
      <SecondarySettings>
        <LabeledSelect
          label="Frameworks register"
          options={REGISTRATION_TITLES}
          {...bind('registration', 'the registration')}
        />
        {hasWholeInterval && (
          <NumberStepper
            label="Interval (s)"
            title="How often the master offers free resources to the frameworks, in seconds"
            max={60}
            {...bind('allocation_interval_s', 'the allocation interval')}
          />
        )}
        <QuotaParameters />
      </SecondarySettings>
    </>
  )
}
