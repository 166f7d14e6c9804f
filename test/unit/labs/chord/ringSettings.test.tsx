/** @module-tag slow */
import '../../../support/loadApp.ts'
import { readFileSync } from 'node:fs'
import { render, screen } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { beforeEach, expect, test } from 'vitest'
import { ChordParameterControls } from '../../../../src/labs/chord/settings/ChordParameterControls.tsx'
import { createIdentifierFormField, parseIdentifierOrName } from '../../../../src/labs/dht/hashedNames.ts'
import { scenarioFormats } from '../../../../src/narration/registry.ts'
import { firstStepWithOutdatedHeadlines } from '../../../../src/store/player/keySteps.ts'
import { mainSession } from '../../../../src/store/session/session.ts'
import { parseScenario } from '../../../support/parseScenario.ts'

const nodes = () => mainSession.getState().opened.scenario.config.nodes
const increaseBits = () => userEvent.click(screen.getByRole('button', { name: /increase ID bits/i }))

async function typeNodes(text: string) {
  await userEvent.clear(screen.getByRole('textbox', { name: 'Nodes' }))
  await userEvent.keyboard(text)
}

beforeEach(async () => {
  const { scenario } = parseScenario(readFileSync('public/scenarios/chord-join-50.json', 'utf8'), scenarioFormats)
  await mainSession.getState().open(scenario, { builtIn: 'chord-join-50' })
  render(<ChordParameterControls />)
})

test('a typed node list is applied on Enter, not on leaving the field', async () => {
  const before = nodes()
  await typeNodes('1, 4, 7')
  await userEvent.tab()
  expect(nodes()).toEqual(before)
  await userEvent.type(screen.getByRole('textbox', { name: 'Nodes' }), '{Enter}')
  expect(nodes()).toEqual([1, 4, 7])
})

test('a submitted list that needs more bits is applied when m is increased', async () => {
  const before = nodes()
  await typeNodes('1, 100{Enter}')
  expect(nodes()).toEqual(before)
  await increaseBits()
  expect(nodes()).toEqual([1, 100])
})

test('Escape discards typed text', async () => {
  await typeNodes('1, 100{Enter}{Escape}')
  expect(screen.getByRole('textbox', { name: 'Nodes' }).value).toBe(nodes().join(', '))
})

test('a notation keeps the lesson’s key steps, and the action forms accept it', async () => {
  await typeNodes(
    `${nodes()
      .map((id) => `N${id}`)
      .join(', ')}{Enter}`,
  )
  const { opened } = mainSession.getState()
  expect(opened.scenario.config.notation).toEqual({ nodePrefix: 'N' })
  expect(firstStepWithOutdatedHeadlines(opened)).toBe(Infinity)
  expect([parseIdentifierOrName('N60'), createIdentifierFormField(6).ask('N60')]).toEqual([60, undefined])
  expect(createIdentifierFormField(6, 'key').ask('N60')).toBeDefined()
})
