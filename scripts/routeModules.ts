import type { Rolldown } from 'vite'
import { toModulePath } from './modulePath.ts'

export const ENTRY_MODULE = /\/src\/app\/main\.tsx$/
/** The modules that the app imports on demand before it can show a route. */
export const HOME_MODULES = /\/app\/home\/HomePage\.tsx$/
export const RUN_MODULES =
  /\/app\/(run-page\/LabRunPage\.tsx|routing\/showLinkTarget\.ts|header\/menuItems\.tsx)$|virtual:scenario-titles$/
export const modulesOfLab = (id: string) =>
  new RegExp(`/src/(labs/${id}/(views|contents)|narration/${id}/protocol)\\.ts$`)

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
