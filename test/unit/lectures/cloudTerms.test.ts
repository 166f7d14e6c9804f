// The terms come from the cloud slides of Extreme Computing (utility computing up to parallel updates) and from
// slides 24.35 to 24.46 of CS162 (Fall 2017). Tail latency and hedged requests are from Dean and Barroso 2013.
import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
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

const stopsOfLecture = (id: string) =>
  JSON.parse(readFileSync(`public/lectures/${id}.json`, 'utf8')).sections.flatMap(({ stops }) => stops)

test('the headlines of the cloud pages use the terms of the lectures', () => {
  const beats = ['lecture-1', 'lecture-2']
    .flatMap(stopsOfLecture)
    .filter(({ page }) => page?.startsWith('tiers/'))
    .flatMap((stop) => stop.beats)
  expect(missingTerms(PAGE_TERMS, beats)).toEqual([])
})

test('K8: the default selection of lecture 2 names the synchronization tools, problems and patterns of the slides', () => {
  const beats = stopsOfLecture('lecture-2')
    .filter(({ optional, figures }) => !optional && figures?.includes('K8'))
    .flatMap((stop) => stop.beats)
  const terms = [
    'semaphore',
    'condition variable',
    'barrier',
    'deadlock',
    'livelock',
    'race condition',
    'shared memory',
    'message passing',
    'producer-consumer',
    'work queue',
  ]
  expect(missingTerms(terms, beats)).toEqual([])
})
