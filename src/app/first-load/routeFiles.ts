/** The files that the first page needs, as the build lists them. */
export interface RouteFiles {
  /** The scripts and style sheets of all routes. The other lists hold indexes into this one. */
  readonly files: readonly string[]
  readonly entry: readonly number[]
  readonly home: readonly number[]
  /** The files for a run of any lab. */
  readonly run: readonly number[]
  readonly labs: Readonly<Record<string, { readonly files: readonly number[]; readonly firstScenario: string }>>
  /** The lessons that have a still picture. */
  readonly pictures: readonly string[]
}

export const STILL_PICTURES_FOLDER = 'still-pictures'

/**
 * Returns the files for the path in a URL's fragment. For any route but the home page and a built-in lesson, these are
 * only the entry files. `picture` is set if the path opens the start of a lesson that has a still picture.
 */
export function listFilesOfRoute(routes: RouteFiles, path: string): { files: string[]; picture?: string } {
  const urlsOf = (...indexes: readonly number[]) => [...routes.entry, ...indexes].flatMap((i) => routes.files[i] ?? [])
  const [, id = '', name, step] = path.split('/')
  if (id === '') return { files: urlsOf(...routes.home) }
  const lab = Object.hasOwn(routes.labs, id) ? routes.labs[id] : undefined
  const lesson = name || lab?.firstScenario
  if (lab === undefined || !lesson?.startsWith(`${id}-`)) return { files: urlsOf() }
  const files = urlsOf(...routes.run, ...lab.files)
  if (!routes.pictures.includes(lesson)) return { files }
  files.push(`scenarios/${lesson}.json`)
  return step ? { files } : { files, picture: `${STILL_PICTURES_FOLDER}/${lesson}.html` }
}
