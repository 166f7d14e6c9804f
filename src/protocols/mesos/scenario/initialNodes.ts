import type { Address } from '../../../engine/kernel/role.ts'
import { fromSeconds } from '../../../engine/kernel/time.ts'
import type { Scenario } from '../../../engine/scenario/scenario.ts'
import { createSchedulerState } from '../schedulers/initialState.ts'
import { FIRST_MESOS_MASTER, type MesosMasterState, type MesosNodeState, mesosMasterNames } from '../state.ts'
import type { MesosConfig } from './config.ts'
import { createAgentState, createFrameworkState, toAgentSpecs, toFrameworkSpec, toRoleQuota } from './specs.ts'

/** Returns the initial states of a scenario's masters, agents and frameworks, before any node has registered. */
export function createMesosNodes(scenario: Scenario): [Address, MesosNodeState][] {
  const config = scenario.config as MesosConfig
  const report_us = fromSeconds(config.report_interval_s)
  const masters = mesosMasterNames(config.masters)
  return [
    ...masters.map((name): [Address, MesosNodeState] => [
      name,
      newMaster(scenario, masters, name === FIRST_MESOS_MASTER),
    ]),
    ...toAgentSpecs(config.agents).map((spec): [Address, MesosNodeState] => [
      spec.name,
      createAgentState(spec, report_us),
    ]),
    ...config.frameworks
      .map((framework) => toFrameworkSpec(framework, config))
      .map((spec): [Address, MesosNodeState] => [spec.name, createFrameworkState(spec)]),
  ]
}

function newMaster(scenario: Scenario, masters: readonly string[], leading: boolean): MesosMasterState {
  const config = scenario.config as MesosConfig
  const quotas = (config.quota ?? []).map((quota) => [quota.role, toRoleQuota(quota)])
  return {
    role: 'master',
    masters: [...masters],
    leading,
    epoch: 1,
    calls: 0,
    missed: 0,
    registry: { agents: {}, frameworks: {}, weights: {}, quotas: Object.fromEntries(quotas) },
    watchers: [...toAgentSpecs(config.agents).map(({ name }) => name), ...config.frameworks.map(({ name }) => name)],
    allocator: config.allocator,
    interval_us: fromSeconds(config.allocation_interval_s),
    offerTimeout_us: config.offer_timeout_s === undefined ? null : fromSeconds(config.offer_timeout_s),
    report_us: fromSeconds(config.report_interval_s),
    registrationWait:
      config.registration === 'together'
        ? { frameworks: config.frameworks.map(({ name }) => name), timeout: null }
        : undefined,
    order: config.frameworks.map(({ name }) => name),
    agents: {},
    frameworks: {},
    offers: [],
    nextId: 1,
    accepted: [],
    fruitless: 0,
    ledger: [],
    scheduler: createSchedulerState(scenario),
  }
}
