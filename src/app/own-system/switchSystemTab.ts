import * as v from 'valibot'
import type { CourseTopic } from '../../labs/catalog.ts'
import { passOwnValues } from '../../page-models/live/passOwnValues.ts'
import { DraftStore } from '../../store/drafts/DraftStore.ts'
import { builtInScenarioNameOf } from '../../store/session/openRun.ts'
import { getRunOfMainSession } from '../../store/session/session.ts'
import { formatLink } from '../../store/url/link.ts'
import { flushUrlState } from '../../ui/page/useUrlState.ts'
import { navigateToPath } from '../routing/openPath.ts'
import { readSettledSystem } from './settledSystem.ts'
import { announceOnArrival, type SystemTab } from './tabArrival.ts'

/** The link to the system that the user has left for the live system, by topic. It survives a reload. */
const builtSystemPaths = new DraftStore<string>(
  'built-system.',
  (value) => v.parse(v.pipe(v.string(), v.startsWith('/')), value),
  () => sessionStorage,
)

async function openLiveSystem({ id, lab, live }: CourseTopic): Promise<void> {
  const [system, opened] = [await readSettledSystem(), getRunOfMainSession()]
  if (system === undefined || opened === undefined) return
  const builtPath = formatLink(opened)
  if (builtPath === undefined) builtSystemPaths.delete(id)
  else builtSystemPaths.write(id, builtPath, false)
  const { urlState, adjustments } = passOwnValues(id, system.scenario, system.end)
  announceOnArrival('live', adjustments)
  navigateToPath(`/${lab}/${live}${urlState && `/${urlState}`}`)
}

/** The session keeps its run behind the live page, until a reload or a replayed incident replaces it. */
function findPathOfBuiltSystem({ id, lab, build }: CourseTopic): string {
  const opened = getRunOfMainSession()
  // The lab's path is the placeholder for an open scenario that is too large for a link.
  if (opened !== undefined && builtInScenarioNameOf(opened) === build) return formatLink(opened) ?? `/${lab}`
  return builtSystemPaths.read(id) ?? `/${lab}/${build}`
}

export async function switchSystemTab(topic: CourseTopic, tab: SystemTab): Promise<void> {
  if (tab === 'live') return openLiveSystem(topic)
  flushUrlState()
  announceOnArrival('build', [])
  navigateToPath(findPathOfBuiltSystem(topic))
}
