import { readFileSync } from 'node:fs'
import type { SearchPassage } from '../../src/app/search/searchEntry.ts'
import type { LectureFile } from '../../src/engine/lecture/lectureSchema.ts'
import { findCourseTopic, findCourseTopicOfScenario, findTopicOfChapter } from '../../src/labs/topics.ts'
import { stripHeadlineMarkup } from '../../src/narration/story/keyStepClaims.ts'
import { listSlideNumbers, NUMBERED_SLIDES } from '../lessonSlides.ts'
import { formatTitleWithTopic, type IndexedEntry } from './indexedEntry.ts'

type Stop = LectureFile['sections'][number]['stops'][number]

/** Lists each slide, so that "slide 20" also finds "slides 15 to 28". */
export const formatSlideKeywords = (slides = ''): string =>
  NUMBERED_SLIDES.test(slides)
    ? listSlideNumbers(slides)
        .map((number) => `slide ${number}`)
        .join(' ')
    : ''

function findTopicOfStop({ scenario, page }: Stop): string | undefined {
  if (typeof scenario === 'object')
    return findCourseTopicOfScenario(scenario as Parameters<typeof findCourseTopicOfScenario>[0], undefined)?.id
  const [lab = '', entry] = scenario === undefined ? (page?.split('/') ?? []) : [scenario.split('-')[0], scenario]
  return findCourseTopic(lab, entry)?.id
}

/** Speaker notes and the explanations of choices hold answers, so they are left out. */
function listPassages(lecture: string, { beats = [] }: Stop, path: string): SearchPassage[] {
  let follows: SearchPassage['follows']
  return beats.map(({ id, claim, body, choices }, i) => {
    const text = [claim, ...(body?.list ?? [])].map(stripHeadlineMarkup).join(' ')
    const passage = { text, ...(i > 0 && { target: { path: `${path}/${i + 1}` } }), follows }
    if (choices !== undefined) follows = { lecture, question: id ?? '', passage: i }
    return passage
  })
}

function findTitleOfRun({ scenario }: Stop): string | undefined {
  const file: unknown =
    typeof scenario === 'string' ? JSON.parse(readFileSync(`public/scenarios/${scenario}.json`, 'utf8')) : scenario
  return (file as { title: string } | undefined)?.title
}

/** Returns one entry for each stop of a built-in lecture or chapter. */
export function listLectureEntries({ id = '', title, sections }: LectureFile): IndexedEntry[] {
  const chapterTopic = findTopicOfChapter(id)
  const stops = sections.flatMap((section) => section.stops)
  // Later stops show other figures of the same page.
  const introducesPage = (stop: Stop) =>
    stop.page !== undefined && stop === stops.find(({ page }) => page === stop.page)
  return sections.flatMap((section) => {
    const topicOfSection = section.stops.map(findTopicOfStop).find(Boolean)
    return section.stops.map((stop): IndexedEntry => {
      const path = `/${id}/${chapterTopic ? 'study' : 'screen'}/${stop.id}`
      const slides = NUMBERED_SLIDES.test(stop.slides ?? '') ? stop.slides : undefined
      return {
        kind: chapterTopic ? 'chapter' : 'lecture',
        topic: chapterTopic?.id ?? findTopicOfStop(stop) ?? topicOfSection,
        title: formatTitleWithTopic((chapterTopic ?? section).title, stop.title),
        name: stop.title,
        question: stop.question,
        section: section.title,
        source: chapterTopic ? undefined : [title, slides].filter(Boolean).join(', '),
        target: { path },
        shows: introducesPage(stop) ? `/${stop.page}` : findTitleOfRun(stop),
        passages: listPassages(id, stop, path),
        about: chapterTopic ? [] : [title, formatSlideKeywords(slides)],
      }
    })
  })
}
