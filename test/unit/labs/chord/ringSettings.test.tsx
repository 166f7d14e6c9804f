/** @module-tag slow */
import '../../../support/loadApp.ts'
import { readFileSync } from 'node:fs'
import { render, screen } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { beforeEach, expect, test } from 'vitest'
import { RingNodesAndBitsForm } from '../../../../src/labs/chord/settings/RingNodesAndBitsForm.tsx'
import { scenarioFormats } from '../../../../src/narration/registry.ts'
import { mainSession } from '../../../../src/store/session/session.ts'
import { parseScenario } from '../../../support/parseScenario.ts'

const nodes = () => mainSession.getState().opened.scenario.config.nodes
const increaseBits = () => userEvent.click(screen.getAllByRole('button').at(-1))

async function typeNodes(text: string) {
  await userEvent.clear(screen.getByRole('textbox'))
  await userEvent.keyboard(text)
}

beforeEach(async () => {
  const { scenario } = parseScenario(readFileSync('public/scenarios/chord-join-50.json', 'utf8'), scenarioFormats)
  await mainSession.getState().open(scenario, { builtIn: 'chord-join-50' })
  render(<RingNodesAndBitsForm />)
})

test('a typed node list is applied on Enter, not on leaving the field or changing m', async () => {
  const before = nodes()
  await typeNodes('1, 4, 7')
  await increaseBits()
  expect(nodes()).toEqual(before)
  await userEvent.type(screen.getByRole('textbox'), '{Enter}')
  expect(nodes()).toEqual([1, 4, 7])
})

test('a submitted list that needs more bits is applied when m is increased', async () => {
  const before = nodes()
  await typeNodes('1, 100{Enter}')
  expect(nodes()).toEqual(before)
  await increaseBits()
  expect(nodes()).toEqual([1, 100])
})
