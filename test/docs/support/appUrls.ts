import { toWholeLectureId } from '../../../src/app/lecture/lectureTitles.ts'
import { findScreenOfPath } from '../../../src/app/lecture/routing/screenPaths.ts'
import { parsePracticeRoute } from '../../../src/app/practice/practiceRoute.ts'
import { loadLabWithContents } from '../../../src/app/shell/labLoaders.ts'
import { findStepByEventHash } from '../../../src/engine/run/eventHash.ts'
import type { Scenario } from '../../../src/engine/scenario/scenario.ts'
import { COURSE_TOPICS } from '../../../src/labs/catalog.ts'
import type { LabWithContents } from '../../../src/labs/lab.ts'
import { LABS } from '../../../src/labs/registry.ts'
import { readLectureScreenPath } from '../../../src/loading/readLectureScreenPath.ts'
import { EXERCISE_TYPES } from '../../../src/problems/exerciseTypes.ts'
import { type ParsedLink, parseLink } from '../../../src/store/url/link.ts'
import { resolveLink } from '../../../src/store/url/resolveLink.ts'
import { ASSIGNMENT_IDS, LECTURE_AND_CHAPTER_IDS, publicLecture } from '../../support/lectures.ts'
import { publicScenario, withPublicFiles } from '../../support/scenarios.ts'
import { checkLabPage } from './labPages.ts'
import { linksOf } from './links.ts'
import { codeOf, type Page } from './pages.ts'

/** A pattern such as `#/LAB/SCENARIO` or `#/chord/…` describes URLs and is not a URL itself. */
const isPattern = (path: string) => /…|\.\.\.|\$\{|(?:^|[/=-])[A-Z_]{3,}(?:$|[/&=[])/.test(path)

/** The part after `#` of each URL of the app, in links and in code. */
export function appPathsOf(page: Page): string[] {
  const linked = linksOf(page).flatMap((href) => /#(\/.*)/.exec(href)?.[1] ?? [])
  const quoted = codeOf(page)
    .flatMap((code) => [...code.matchAll(/#(\/[^\s"'`<>)]*)/g)])
    .map(([, path = '']) => path.replaceAll('&amp;', '&'))
  return [...new Set([...linked, ...quoted.filter((path) => !isPattern(path))])]
}

export async function checkAppUrls(page: Page): Promise<string[]> {
  const problems: string[] = []
  for (const path of appPathsOf(page)) {
    const found = await checkAppPath(path)
    if (found.length > 0) problems.push(`#${path}: ${found.join(' ')}`)
  }
  return problems
}

/** Tries the routes in the app's order: home, Teach, a lecture, a topic, Practice, a page of a lab, and a run. */
async function checkAppPath(path: string): Promise<readonly string[]> {
  if (path === '/' || path === '/teach' || path === '/grade') return []
  const [, labId, pageId = '', ...rest] = path.split('/')
  if ([...LECTURE_AND_CHAPTER_IDS, ...ASSIGNMENT_IDS].includes(toWholeLectureId(labId))) {
    const lecture = await publicLecture(toWholeLectureId(labId))
    const parsed = readLectureScreenPath(path, labId, lecture)
    return parsed.target === undefined || findScreenOfPath(lecture, parsed) ? [] : ['no such screen']
  }
  if (labId === 'grade') return (await publicLecture(pageId)).assignment ? [] : ['no such assignment']
  if (labId === 'topics') {
    const topic = COURSE_TOPICS.find(({ id }) => id === pageId)
    return topic && (rest.length === 0 || (rest.join('/') === 'summary' && topic.chapter)) ? [] : ['no such topic page']
  }
  if (labId === 'practice') {
    const route = parsePracticeRoute(path.slice('/practice'.length), EXERCISE_TYPES)
    return route.ok ? [] : [route.title]
  }
  const named = LABS.find(({ id }) => id === labId)
  if (named === undefined) return ['no such lab']
  const lab = await loadLabWithContents(named)
  if (lab.pages.some(({ id }) => id === pageId)) return checkLabPage(lab.id, pageId, rest.join('/'))
  const parsed = parseLink(path)
  return parsed.ok ? checkRun(lab, parsed.link) : parsed.problem.lines
}

async function checkRun(lab: LabWithContents, link: ParsedLink): Promise<readonly string[]> {
  if (link.layer !== undefined) {
    const layers = (await lab.loadLenses?.()) ?? []
    if (!layers.some(({ id }) => id === link.layer)) return ['no such layer']
  }
  if (link.scenario.kind === 'own') return checkStep(link, withPublicFiles(link.scenario.scenario), undefined)
  const name = link.scenario.kind === 'first' ? lab.firstScenario : link.scenario.name
  const exists = name === lab.blankScenario || lab.scenarios.some((scenario) => scenario.name === name)
  return exists ? checkStep(link, publicScenario(name), name) : ['no such scenario or page']
}

async function checkStep(link: ParsedLink, written: Scenario, name: string | undefined): Promise<readonly string[]> {
  if (link.cursor === 0 && link.branches.length === 0) return []
  const place = await resolveLink(link, written, name)
  if ('kind' in place) return place.lines
  if (place.hasUnmatchedActions) return ['a manual action no longer fits the run']
  const recorder = place.tree.recorder(place.branch)
  const { recording } = recorder
  const { cursor, event = 'x' } = place
  const findStep = () => (event === 'x' ? cursor : findStepByEventHash(recording, event, cursor))
  recorder.advance(cursor)
  if (findStep() === undefined) recorder.advance(Number.POSITIVE_INFINITY)
  const step = findStep()
  if (step === undefined) return ['no such event']
  if (step > recording.length) return [`the run has only ${recording.length} steps`]
  // The app reads a bare step number as a number of the first release, which can be another step today.
  return step === link.cursor ? [] : [`opens step ${step}; copy the link from the app again`]
}
