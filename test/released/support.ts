import { readFileSync } from 'node:fs'
import { remapUserActionsByEventName } from '../../src/engine/run/realignActions.ts'
import { getLoadedProtocol, scenarioFormats } from '../../src/narration/registry.ts'
import { parseScenario } from '../support/parseScenario.ts'
import { withPublicFiles } from '../support/scenarios.ts'

/** Files named `c050a76-*` were stored with that release, the others with release e3e8da9. */
export const folder = new URL('./scenarios/', import.meta.url)

/** Opens a stored file as the command line does. */
export function openStored(file: string) {
  const parsed = parseScenario(readFileSync(new URL(file, folder), 'utf8'), scenarioFormats)
  if (!parsed.ok) throw new Error(`${file} is refused: ${JSON.stringify(parsed.errors)}`)
  const protocol = getLoadedProtocol(parsed.scenario.lab)
  return { protocol, ...remapUserActionsByEventName(protocol, withPublicFiles(parsed.scenario)) }
}
