import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { check, run } from '../../src/index.ts'
import { CUSTOM_PROTOCOL_LIMITS } from '../../src/protocols/custom/runtime/limits.ts'
import { loadProtocolModule } from '../../src/protocols/custom/runtime/protocolSandbox.ts'
import { readPage, samplesOf } from './support/pages.ts'

const page = readPage('docs/own-protocols.md')

test('each step of the tutorial has the outcome that the page describes', { tags: ['slow'] }, async () => {
  const first = samplesOf(page).find(({ attributes }) => attributes.title === 'lock.js').text
  const withoutLease = first.replace(/.*setTimer\('lease'.*\n/, '')
  const durable = withoutLease.replace('durable: []', "durable: ['queue']")
  const outcomeOf = async (source, options) => (await check(source, options)).outcome

  expect((await run(first)).violations).toEqual([])
  const { counterexample } = await check(first)
  expect(counterexample.actions).toContainEqual(expect.objectContaining({ do: 'fire', timer: { kind: 'lease' } }))
  expect(await outcomeOf(withoutLease, {})).toBe('holds')
  expect((await check(withoutLease, { crashes: 1 })).counterexample.actions).toContainEqual(
    expect.objectContaining({ do: 'crash', node: 'Server' }),
  )
  expect(await outcomeOf(durable, { crashes: 1 })).toBe('holds')

  const additions = samplesOf(page).flatMap(({ text }) => /Keep the other members.\n(.*)\}/s.exec(text)?.[1] ?? [])
  const whole = durable.replace('  invariants:', `${additions.join('')}$&`)
  expect(await outcomeOf(whole, {})).toBe('holds')
  expect(await check(whole, { crashes: 1 })).toMatchObject({ outcome: 'violated', property: 'QueueIsEmpty' })
  expect(loadProtocolModule(whole).view).not.toHaveProperty('error')
})

test('the table of limits has the limits of the sandbox', () => {
  const table = readFileSync(page.path, 'utf8').split('## Limits')[1]
  const listed = [...table.matchAll(/\| ([\d,]+)\b/g)].map(([, number]) => Number(number.replaceAll(',', '')))
  const limits = CUSTOM_PROTOCOL_LIMITS
  expect(listed.slice(0, -1)).toEqual([
    limits.sourceCharacters,
    limits.nodes,
    limits.nodeNameCharacters,
    limits.commands,
    limits.invariants,
    limits.stateCharacters,
    limits.messageCharacters,
    limits.effectsPerCall,
    limits.memoryBytes / 2 ** 20,
    limits.conclusionCharacters,
    limits.historyCharacters,
  ])
})
