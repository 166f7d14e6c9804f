import { readFileSync } from 'node:fs'
import { resolve } from 'node:path'
import { pathToFileURL } from 'node:url'
import type { SearchKind } from '../../src/app/search/searchEntry.ts'
import { findById } from '../../src/engine/text/collections.ts'
import type { CourseTopic } from '../../src/labs/catalog.ts'
import type { LabContentsDefinition } from '../../src/labs/lab.ts'
import { formatTopicPath, isScenarioEntry, listEntriesOfTopic } from '../../src/labs/topics.ts'
import { stripHeadlineMarkup } from '../../src/narration/story/keyStepClaims.ts'
import { findOwnValuesPage } from '../../src/problems/ownValuesPages.ts'
import { formatTitleWithTopic, type IndexedEntry } from './indexedEntry.ts'
import { formatSlideKeywords } from './lectureEntries.ts'

/** The parts of a built-in scenario's file that the search reads. */
interface ScenarioFile {
  readonly title: string
  readonly summary: string
  readonly beats?: readonly { readonly claim: string }[]
  readonly lesson?: Partial<Record<'subject' | 'source' | 'summary' | 'keywords', string>> & {
    readonly suggestion?: { readonly question: string }
  }
}

/** Node.js runs the module itself. Vite would bundle every page that the module imports on demand into its config. */
const importSource = <Module>(path: string): Promise<Module> => import(pathToFileURL(resolve('src', path)).href)

function describeScenario(topic: CourseTopic, name: string): IndexedEntry {
  const file = JSON.parse(readFileSync(`public/scenarios/${name}.json`, 'utf8')) as ScenarioFile
  const { title, summary, beats = [], lesson } = file
  const kind: SearchKind = name === topic.build ? 'build' : topic.challenges?.includes(name) ? 'challenge' : 'lesson'
  const keySteps = beats.map(({ claim }, keyStep) => ({
    text: stripHeadlineMarkup(claim),
    target: { lesson: name, keyStep },
  }))
  const group = Object.entries(topic.more ?? {}).find(([, names]) => names.includes(name))?.[0]
  return {
    kind,
    topic: topic.id,
    title: formatTitleWithTopic(topic.title, title),
    name: title.replace(`${topic.title}: `, ''),
    target: { path: `/${topic.lab}/${name}` },
    passages: [{ text: summary }, ...(kind === 'lesson' ? keySteps : [])],
    about: [
      lesson?.subject,
      lesson?.keywords,
      lesson?.summary,
      lesson?.suggestion?.question,
      group,
      formatSlideKeywords(lesson?.source),
    ],
  }
}

/** Returns the entries of a topic: its own page, its scenarios, its other pages and its problem types. */
export async function listTopicEntries(topic: CourseTopic): Promise<IndexedEntry[]> {
  const contents = await importSource<Record<string, LabContentsDefinition>>(`labs/${topic.lab}/contents.ts`)
  const { pages = [], experimentsHint } = Object.values(contents).find((value) => value.blankScenario) ?? {}
  const { PROBLEM_TYPES } =
    await importSource<typeof import('../../src/problems/problemTypes.ts')>('problems/problemTypes.ts')
  const describe = (kind: SearchKind, name: string, path: string, text: string | undefined): IndexedEntry => ({
    kind,
    topic: topic.id,
    title: formatTitleWithTopic(topic.title, name),
    name,
    target: { path },
    passages: text === undefined ? [] : [{ text }],
  })
  const describePage = (id: string): IndexedEntry => {
    const { title, hint } = findById(pages, id) ?? { title: 'Experiments', hint: experimentsHint }
    const entry = describe(id === topic.live ? 'live' : 'page', title, `/${topic.lab}/${id}`, hint)
    return {
      ...entry,
      about: [findOwnValuesPage(`${topic.lab}/${id}`) && 'enter your own exercise homework calculate'],
    }
  }
  return [
    describe('topic', topic.title, formatTopicPath(topic), topic.description),
    ...[...listEntriesOfTopic(topic), ...(topic.build ? [topic.build] : [])].map((name) =>
      isScenarioEntry(topic.lab, name) ? describeScenario(topic, name) : describePage(name),
    ),
    ...PROBLEM_TYPES.filter(({ id }) => topic.problems?.includes(id)).map(({ id, title }) =>
      describe('problem', title, `/practice/${id}`, undefined),
    ),
  ]
}
