import type { Address } from '../../../engine/kernel/role.ts'
import { secondsToMicroseconds } from '../../../engine/kernel/time.ts'
import { namesOfItems } from '../../../engine/text/collections.ts'
import { createSchedulerState } from '../schedulers/initialState.ts'
import { FIRST_MESOS_MASTER_NAME, type MesosMasterState, type MesosNodeState, mesosMasterNames } from '../state.ts'
import type { MesosScenario } from './config.ts'
import {
  createAgentState,
  createFrameworkState,
  secondsToMicrosecondsOrNull,
  toAgentSpecs,
  toFrameworkSpec,
  toRoleQuota,
} from './specs.ts'

type NamedNode = [Address, MesosNodeState]

/** Returns the initial states of a scenario's masters, agents and frameworks, before any node has registered. */
export function createMesosNodes(scenario: MesosScenario): NamedNode[] {
  const config = scenario.config
  const report_us = secondsToMicroseconds(config.report_interval_s)
  const masters = mesosMasterNames(config.masters)
  const agents = toAgentSpecs(config.agents)
  return [
    ...masters.map((name): NamedNode => [name, newMaster(scenario, masters, name === FIRST_MESOS_MASTER_NAME)]),
    ...agents.map((agent): NamedNode => [agent.name, createAgentState(agent, report_us)]),
    ...config.frameworks.map((own): NamedNode => [own.name, createFrameworkState(toFrameworkSpec(own, config))]),
  ]
}

function newMaster(scenario: MesosScenario, masters: readonly string[], leading: boolean): MesosMasterState {
  const config = scenario.config
  const frameworks = namesOfItems(config.frameworks)
  const quotas = (config.quota ?? []).map((quota) => [quota.role, toRoleQuota(quota)])
  return {
    role: 'master',
    masters: [...masters],
    leading,
    epoch: 1,
    calls: 0,
    missed: 0,
    registry: { agents: {}, frameworks: {}, weights: {}, quotas: Object.fromEntries(quotas) },
    watchers: [...namesOfItems(toAgentSpecs(config.agents)), ...frameworks],
    allocator: config.allocator,
    interval_us: secondsToMicroseconds(config.allocation_interval_s),
    offerTimeout_us: secondsToMicrosecondsOrNull(config.offer_timeout_s),
    ...(config.min_offer_cpus && { minOfferCpus: config.min_offer_cpus }),
    report_us: secondsToMicroseconds(config.report_interval_s),
    registrationWait: config.registration === 'together' ? { frameworks, timeout: null } : undefined,
    order: [...frameworks],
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
