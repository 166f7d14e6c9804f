import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { Recorder } from '../../../src/engine/record/recorder.ts'
import { eventHashOfStep, findStepByEventHash } from '../../../src/engine/run/eventHash.ts'
import { LABS } from '../../../src/labs/registry.ts'
import { getLoadedProtocol } from '../../../src/narration/registry.ts'
import { parseLink } from '../../../src/store/url/link.ts'
import { publicScenario } from '../../support/scenarios.ts'

// Links that the page wrote at release c050a76. Never edit the list. links.spec.ts opens those without an event mark.
const links: string[] = JSON.parse(readFileSync(new URL('c050a76.json', import.meta.url), 'utf8'))
const linksToEvents = links.filter((hash) => /\/x[0-9a-z]{1,7}$/.test(hash))

test('the list is complete', () => {
  expect([links.length, linksToEvents.length]).toEqual([76, 56])
})

async function expectEventExists(hash: string) {
  const { link } = parseLink(hash.slice(1))
  const { scenarios } = await LABS.find(({ id }) => id === link.lab).loadContents()
  expect(scenarios.map(({ name }) => name)).toContain(link.scenario.name)

  const recorder = new Recorder(getLoadedProtocol(link.lab), publicScenario(link.scenario.name))
  const { recording } = recorder
  recorder.advance(link.cursor)
  // Like the page, search the rest of the run only if the event has moved.
  if (eventHashOfStep(recording, link.cursor) !== link.event) recorder.advance(Number.POSITIVE_INFINITY)
  expect(findStepByEventHash(recording, link.event, link.cursor)).toBeGreaterThan(0)
}

const isLongRun = (hash: string) => Number(hash.split('/')[3]) > 300

test.each(linksToEvents.filter((hash) => !isLongRun(hash)))('%s still names an event', expectEventExists)

test.each(linksToEvents.filter(isLongRun))('%s still names an event', { tags: ['slow'] }, expectEventExists)
