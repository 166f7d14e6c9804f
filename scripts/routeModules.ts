import type { Rolldown } from 'vite'
import { toModulePath } from './modulePath.ts'

export const ENTRY_MODULE = /\/src\/app\/main\.tsx$/
/** The modules that the app imports on demand before it can show a route. */
export const HOME_MODULES = /\/app\/home\/HomePage\.tsx$/
export const RUN_MODULES =
  /\/app\/(run-page\/LabRunPage\.tsx|routing\/showLinkTarget\.ts|header\/menuItems\.tsx)$|virtual:scenario-titles$/
export const modulesOfLab = (id: string) =>
  new RegExp(`/src/(labs/${id}/(views|contents)|narration/${id}/protocol)\\.ts$`)

/** The topic pages are as light as the home page, and draw no run. */
const TOPIC_MODULES = /\/app\/topic\/TopicPage\.tsx$/
/** Every page loads the items of the header's menus. */
const HEADER_MODULES = /\/app\/header\/menuItems\.tsx$/
const MENU_MODULES = /\/ui\/menus\/menuLibrary\.ts$/
const LECTURE_MODULES = /\/app\/lecture\/routing\/lectureRoute\.ts$/
/** A lab's table of contents does not count, because the menus load it without the lab. */
const LAB_MODULES = /\/src\/(?:labs|narration)\/(\w+)\/(?:views|protocol)\.ts$/

type Route = 'home' | 'header' | 'run' | 'menus' | 'lecture' | `lab/${string}`

/** Returns the part of the app that starts by importing this module on demand, if any. */
export function findRouteOfModule(path: string): Route | undefined {
  if (HOME_MODULES.test(path) || TOPIC_MODULES.test(path)) return 'home'
  if (HEADER_MODULES.test(path)) return 'header'
  if (RUN_MODULES.test(path)) return 'run'
  if (MENU_MODULES.test(path)) return 'menus'
  if (LECTURE_MODULES.test(path)) return 'lecture'
  const lab = LAB_MODULES.exec(path)?.[1]
  return lab === undefined ? undefined : `lab/${lab}`
}

export function findChunksWithModules(
  chunks: readonly Rolldown.OutputChunk[],
  modules: RegExp,
): Rolldown.OutputChunk[] {
  const matching = chunks.filter(({ moduleIds, facadeModuleId }) =>
    [facadeModuleId ?? '', ...moduleIds].some((id) => modules.test(toModulePath(id))),
  )
  if (matching.length === 0) throw new Error(`No module matches ${modules}`)
  return matching
}
