// The terms come from the cloud slides of Extreme Computing (utility computing up to parallel updates) and from
// slides 24.35 to 24.46 of CS162 (Fall 2017). Tail latency and hedged requests are from Dean and Barroso 2013.
import { expect, test } from 'vitest'
import { dataGrowthKeySteps } from '../../../src/labs/tiers/pages/data-growth/keySteps.ts'
import { ownOrRentKeySteps } from '../../../src/labs/tiers/pages/own-or-rent/keySteps.ts'
import { softwareStacksKeySteps } from '../../../src/labs/tiers/pages/software-stacks/keySteps.ts'
import { publicScenarioNames, publicText } from '../../support/scenarios.ts'

const SCENARIO_TERMS = [
  'load balancer',
  'first tier',
  'second tier',
  'cache hit',
  'cache miss',
  'key-value',
  'shard',
  'replica',
  'batch job',
  'stale read',
  'hot key',
  'fan-out',
  'critical path',
  'slowest read',
  'slowest write',
  'tail latency',
  'hedged request',
]

const PAGE_TERMS = [
  'utility computing',
  'pay as you go',
  'elasticity',
  'on demand',
  'virtualization',
  'hypervisor',
  'virtual machine',
  'IaaS',
  'PaaS',
  'SaaS',
  'data deluge',
  'Moore’s law',
  'cluster',
  'processing layer',
  'resource management layer',
  'storage layer',
  'Hadoop stack',
  'BDAS',
]

function missingTerms(terms: readonly string[], beats: readonly { claim: string }[]): string[] {
  const headlines = beats.map(({ claim }) => claim.replaceAll('*', '').toLowerCase())
  return terms.filter((term) => !headlines.some((headline) => headline.includes(term.toLowerCase())))
}

test('the headlines of the cloud scenarios use the terms of the lecture', () => {
  const beats = publicScenarioNames
    .filter((name) => name.startsWith('tiers-'))
    .flatMap((name) => JSON.parse(publicText(name)).beats ?? [])
  expect(missingTerms(SCENARIO_TERMS, beats)).toEqual([])
})

// These headlines are in src/, which `npm run test:reword` changes, so the check is a snapshot. It must stay empty.
test('the headlines of the cloud pages use the terms of the lectures', () => {
  const beats = [ownOrRentKeySteps, dataGrowthKeySteps, softwareStacksKeySteps].flatMap((page) => page.beats)
  expect(missingTerms(PAGE_TERMS, beats)).toMatchInlineSnapshot(`[]`)
})
