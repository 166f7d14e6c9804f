import { distinctItems, findByName } from '../../../engine/text/collections.ts'
import type { Resources } from '../../../protocols/mesos/resources.ts'
import type { FrameworkConfig, MesosScenario } from '../../../protocols/mesos/scenario/config.ts'
import { editMesosScenario } from '../typedRun.ts'

/**
 * Returns a framework's settings from the scenario's configuration, or from the action that adds the framework later.
 */
export function findFrameworkSettings(scenario: MesosScenario, name: string): FrameworkConfig | undefined {
  return findByName(allSettings(scenario), name)
}

/** Whether the user answers all offers of at least one framework. The script may answer them instead. */
export const hasUserControlledFramework = (scenario: MesosScenario): boolean =>
  allSettings(scenario).some(({ policy, declines_when_idle }) => policy === 'manual' && !declines_when_idle) &&
  !scenario.actions.some(isScriptedAnswer)

/** The page gives each answer of the user a step or a time. */
const isScriptedAnswer = ({ do: verb, at_step, at_ms }: MesosScenario['actions'][number]): boolean =>
  (verb === 'accept' || verb === 'decline') && at_step === undefined && at_ms === undefined

function allSettings({ config, actions }: MesosScenario): FrameworkConfig[] {
  const added = actions.flatMap((action) => (action.do === 'addFramework' ? [action.framework] : []))
  return [...config.frameworks, ...added]
}

/** Changes a framework's settings and runs the scenario again. */
export function editFrameworkSettings(name: string, description: string, settings: Partial<FrameworkConfig>): void {
  editMesosScenario(description, (old) => withFrameworkSettings(old, name, settings))
}

export function withFrameworkSettings(
  old: MesosScenario,
  name: string,
  settings: Partial<FrameworkConfig>,
): MesosScenario {
  const { config } = old
  const frameworks = config.frameworks.map((framework) =>
    framework.name === name ? { ...framework, ...settings } : framework,
  )
  const actions = old.actions.map((action) =>
    action.do === 'addFramework' && action.framework.name === name
      ? { ...action, framework: { ...action.framework, ...settings } }
      : action,
  )
  return { ...old, actions, config: { ...config, frameworks } }
}

/** The role of a framework that has no explicit role. It cannot have a quota, because all frameworks share it. */
const DEFAULT_ROLE = '*'

/**
 * Returns the roles that can have a quota, each with its guaranteed resources (`kept`). A role is a group of
 * frameworks. A framework that has no role is listed under its own name.
 */
export function listRoleQuotas(scenario: MesosScenario): { role: string; kept: Resources | undefined }[] {
  const { quota = [] } = scenario.config
  const roles = allSettings(scenario).map(({ name, role }) =>
    role === DEFAULT_ROLE ? name : (role.split('/')[0] as string),
  )
  return distinctItems([...roles, ...quota.map(({ role }) => role)]).map((role) => {
    const { cpus = 0, mem_gb = 0 } = quota.find((item) => item.role === role) ?? {}
    return { role, kept: cpus + mem_gb === 0 ? undefined : { cpus, mem_gb } }
  })
}

/**
 * Sets or removes a role's quota and runs the scenario again. If `role` is the name of a framework that has no role,
 * the framework first gets a role with that name.
 */
export function editRoleQuota(role: string, kept: Resources | undefined): void {
  editMesosScenario('the quota', (old) => {
    const hasDefaultRole = findFrameworkSettings(old, role)?.role === DEFAULT_ROLE
    const scenario = hasDefaultRole ? withFrameworkSettings(old, role, { role }) : old
    const { quota = [], ...config } = scenario.config
    const { cpus: _cpus, mem_gb: _mem_gb, ...others } = quota.find((item) => item.role === role) ?? { role }
    const own = { ...others, ...kept }
    const all = [...quota.filter((item) => item.role !== role), ...(Object.keys(own).length > 1 ? [own] : [])]
    return { ...scenario, config: all.length === 0 ? config : { ...config, quota: all } }
  })
}
