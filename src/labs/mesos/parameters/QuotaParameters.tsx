import { useState } from 'react'
import {
  formatResources,
  RESOURCE_KINDS,
  type Resources,
  resourceAmount,
  sumResources,
} from '../../../protocols/mesos/resources.ts'
import type { MesosConfig } from '../../../protocols/mesos/scenario/config.ts'
import { toAgentSpecs } from '../../../protocols/mesos/scenario/specs.ts'
import { useSession } from '../../../store/session/session.ts'
import { LabeledSelect } from '../../../ui/controls/LabeledSelect.tsx'
import { editRoleQuota, listRoleQuotas } from './frameworkSettings.ts'

const EIGHTHS = [1, 2, 3, 4, 5, 6, 7, 8]

const optionValue = (kept: Resources | undefined): string =>
  kept === undefined ? 'none' : RESOURCE_KINDS.map((kind) => resourceAmount(kept, kind)).join('/')

/** Sets a role’s guaranteed resources, in eighths of the cluster. A change runs the scenario again. */
export function QuotaParameters() {
  const scenario = useSession((session) => session.opened?.scenario)
  const [chosen, choose] = useState<string>()
  const quotas = scenario === undefined ? [] : listRoleQuotas(scenario)
  const quota = quotas.find(({ role }) => role === chosen) ?? quotas.find(({ kept }) => kept !== undefined) ?? quotas[0]
  if (scenario === undefined || quota === undefined) return null
  const total = sumResources(toAgentSpecs((scenario.config as MesosConfig).agents))
  const eighths = EIGHTHS.map((count) => scaleResources(total, count / 8))
  const choices = new Map([undefined, quota.kept, ...eighths].map((kept) => [optionValue(kept), kept]))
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
          [...choices].map(([value, kept]) => [value, kept === undefined ? 'none' : formatResources(kept)]),
        )}
        value={optionValue(quota.kept)}
        onChange={(value) => editRoleQuota(quota.role, choices.get(value))}
      />
    </>
  )
}

const scaleResources = ({ cpus, mem_gb }: Resources, part: number): Resources => ({
  cpus: Math.round(cpus * part * 1000) / 1000,
  mem_gb: Math.round(mem_gb * part * 1000) / 1000,
})
