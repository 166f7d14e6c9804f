import { readdirSync, readFileSync } from 'node:fs'
import { resolve } from 'node:path'
import type { Plugin } from 'vite'
import type { LessonLink, SerializableLesson } from '../src/labs/lesson.ts'

const TITLES_ID = 'virtual:scenario-titles'
const LESSONS_PREFIX = 'virtual:lessons/'
const FOLDER = 'public/scenarios'

/** A link to another built-in scenario can reuse that scenario's title, or the subject of its lesson. */
type WrittenLink = LessonLink | { readonly title_of: string } | { readonly subject_of: string }

/** The parts of a built-in scenario's file that the build reads. docs/architecture.md describes `lesson`. */
interface ScenarioFile {
  readonly lab: string
  readonly title: string
  readonly lesson?: Partial<Omit<SerializableLesson, 'next'>> & {
    readonly keywords?: string
    readonly opens_in_key_steps?: true
    readonly next?: WrittenLink
  }
}

type FilesByName = ReadonlyMap<string, ScenarioFile>

/**
 * A Vite plugin that copies the titles and lessons of the built-in scenarios into the app, so that menus can list the
 * scenarios without fetching their files. This is the only code that reads a scenario's `lesson`.
 */
export function scenarioTextsPlugin(): Plugin {
  const isOwnId = (id: string) => id === TITLES_ID || id.startsWith(LESSONS_PREFIX)
  return {
    name: 'scenario-texts',
    resolveId: (id) => (isOwnId(id) ? `\0${id}` : undefined),
    load(resolvedId) {
      const id = resolvedId.slice(1)
      if (!resolvedId.startsWith('\0') || !isOwnId(id)) return undefined
      const files = new Map<string, ScenarioFile>()
      for (const file of readdirSync(FOLDER).filter((name) => name.endsWith('.json'))) {
        files.set(file.replace('.json', ''), JSON.parse(readFileSync(resolve(FOLDER, file), 'utf8')))
      }
      const entries = id === TITLES_ID ? listTitles(files) : listLessons(files, id.slice(LESSONS_PREFIX.length))
      return `export default ${JSON.stringify(Object.fromEntries(entries))}`
    },
  }
}

function listTitles(files: FilesByName) {
  return [...files].map(([name, { title, lesson }]) => [
    name,
    { title, keywords: lesson?.keywords, opensInKeySteps: lesson?.opens_in_key_steps },
  ])
}

function listLessons(files: FilesByName, lab: string) {
  return [...files].flatMap(([name, file]) => {
    const { subject, source, summary, suggestion, next, related } = file.lesson ?? {}
    // The `lesson` of a challenge has only keywords.
    if (file.lab !== lab || subject === undefined) return []
    if (!summary || !suggestion || !next) throw new Error(`The lesson of ${name} needs summary, suggestion and next`)
    return [[name, { subject, source, summary, suggestion, related, next: resolveLink(next, files) }]]
  })
}

function resolveLink(link: WrittenLink, files: FilesByName): LessonLink {
  if ('path' in link) return link
  const name = 'title_of' in link ? link.title_of : link.subject_of
  const target = files.get(name)
  const title = 'title_of' in link ? target?.title : target?.lesson?.subject
  if (target === undefined || title === undefined) throw new Error(`A lesson links to ${name}, which has no lesson`)
  return { title, path: `/${target.lab}/${name}` }
}
