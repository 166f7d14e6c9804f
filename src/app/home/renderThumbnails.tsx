import { renderToStaticMarkup } from 'react-dom/server'
import type { LectureFile } from '../../engine/lecture/lectureSchema.ts'
import { Recorder } from '../../engine/record/recorder.ts'
import { distinctItems, findById, findByName } from '../../engine/text/collections.ts'
import type { LabThumbnail, LabWithContents } from '../../labs/lab.ts'
import { LABS } from '../../labs/registry.ts'
import { COURSE_TOPICS } from '../../labs/topics.ts'
import { readScenario } from '../../loading/readScenario.ts'
import { getLoadedProtocol } from '../../narration/registry.ts'
import { locateKeySteps } from '../../narration/story/keyStepClaims.ts'
import { KEY_STEPS_MODE_THRESHOLD_STEPS } from '../../store/player/keySteps.ts'
import { SharedSvgDefs } from '../../ui/stage/SharedSvgDefs.tsx'
import { IsLargeThumbnailContext } from '../../ui/stage/ThumbnailParts.tsx'
import { buildScenarioPickerSections, MAX_PICKER_THUMBNAILS } from '../header/pickerSections.ts'
import { loadLabsWithContents } from '../shell/labLoaders.ts'
import { chordTopicThumbnail } from './covers/chordCover.tsx'
import { hdfsTopicThumbnail } from './covers/hdfsCover.tsx'
import { HERO_FIGURES } from './covers/heroFigure.tsx'
import { mapReduceTopicThumbnail } from './covers/mapReduceCover.tsx'
import { mesosTopicThumbnail } from './covers/mesosCover.tsx'
import { quorumTopicThumbnail } from './covers/quorumCover.tsx'
import type { TopicThumbnail } from './covers/topicCover.ts'
import {
  formatUrlPathAtMiddleKeyStep,
  type HomeThumbnails,
  RUN_THUMBNAIL_SIZE,
  type ThumbnailsByPath,
} from './thumbnailData.ts'

/** The picture on the home page card of each core topic, by topic ID. */
const COVERS: Readonly<Record<string, TopicThumbnail>> = {
  chord: chordTopicThumbnail,
  quorum: quorumTopicThumbnail,
  mesos: mesosTopicThumbnail,
  mapreduce: mapReduceTopicThumbnail,
  hdfs: hdfsTopicThumbnail,
}

const thumbnails = Object.values(
  import.meta.glob<LabThumbnail>('../../labs/*/*Thumbnail.tsx', { eager: true, import: 'default' }),
)

const lectureTexts = import.meta.glob<string>('/public/lectures/*.json', {
  query: '?raw',
  import: 'default',
  eager: true,
})

const scenarioLoaders = import.meta.glob<string>('/public/scenarios/*.json', { query: '?raw', import: 'default' })

/**
 * Renders a thumbnail for each run or page in the lectures, and for the first lessons of each topic. The result is
 * keyed by URL path. The thumbnail of a run shows its middle key step.
 */
export async function renderRunAndPageThumbnails(): Promise<ThumbnailsByPath> {
  const labs = await loadLabsWithContents(LABS)
  const stopPaths = listStopPaths(labs)
  const lessonPaths = listFirstLessonPaths(labs).filter(
    (path) => !stopPaths.some((stop) => stop.startsWith(`${path}/`)),
  )
  const drawn = distinctItems([...stopPaths, ...lessonPaths]).map(async (path) => {
    const svg = await renderThumbnail(path, labs)
    return svg === undefined ? [] : [[path, assertNoInlineStyles(svg, path)] as const]
  })
  return Object.fromEntries((await Promise.all(drawn)).flat())
}

function listStopPaths(labs: readonly LabWithContents[]): string[] {
  const lectures = Object.values(lectureTexts).map((text): LectureFile => JSON.parse(text))
  const stops = lectures.flatMap(({ sections }) => sections).flatMap((section) => section.stops)
  return stops.flatMap(({ scenario, page, beats }) => {
    if (page !== undefined) return [formatUrlPathAtMiddleKeyStep(page, beats)]
    const lab = labs.find(({ scenarios }) => scenarios.some(({ name }) => name === scenario))
    return lab && typeof scenario === 'string' ? [`/${lab.id}/${scenario}`] : []
  })
}

/** Returns the entries that the scenario picker shows with a thumbnail. */
function listFirstLessonPaths(labs: readonly LabWithContents[], topics = COURSE_TOPICS): string[] {
  return topics.flatMap((topic) => {
    const lab = findById(labs, topic.lab)
    const entries = (lab && buildScenarioPickerSections(lab, topic)[0]?.entries) ?? []
    return entries.slice(0, MAX_PICKER_THUMBNAILS).map(({ name }) => `/${topic.lab}/${name}`)
  })
}

async function renderThumbnail(path: string, labs: readonly LabWithContents[]): Promise<string | undefined> {
  const [, lab, name = '', ...urlState] = path.split('/')
  const page = findById(findById(labs, lab)?.pages, name)
  // A comparison of two runs uses the thumbnail of the first run.
  if (page?.runs !== undefined) return renderThumbnail(page.runs[0], labs)
  if (page !== undefined) {
    const draw = await page.loadThumbnail?.()
    const drawing = await draw?.(urlState.join('/'), RUN_THUMBNAIL_SIZE)
    return drawing === undefined ? undefined : renderToStaticMarkup(drawing)
  }
  const thumbnail = thumbnails.find((candidate) => candidate.lab === lab)
  return thumbnail && `/public/scenarios/${name}.json` in scenarioLoaders
    ? renderRunThumbnail(thumbnail, name)
    : undefined
}

/** Runs a built-in scenario to its end. */
async function record(name: string) {
  const read = await readScenario((await scenarioLoaders[`/public/scenarios/${name}.json`]?.()) ?? '')
  if (!read.ok) throw new Error(`A thumbnail refers to an invalid scenario: ${name}`)
  const recorder = new Recorder(getLoadedProtocol(read.scenario.lab), read.scenario)
  recorder.advance(Number.POSITIVE_INFINITY)
  return { scenario: read.scenario, recording: recorder.recording }
}

async function renderRunThumbnail({ Drawing }: LabThumbnail, name: string): Promise<string> {
  const { scenario, recording } = await record(name)
  const { config, beats = [] } = scenario
  const placed = locateKeySteps(recording, beats, true)
  const frame = recording.frame(placed[placed.length >> 1]?.step ?? 0)
  return renderToStaticMarkup(<Drawing frame={frame} config={config} {...RUN_THUMBNAIL_SIZE} />)
}

export const FIRST_SCENARIOS = Object.fromEntries(LABS.map(({ id, firstScenario }) => [id, firstScenario]))

const STILL_PICTURE_SIZE = { width: 360, height: 300 } as const

/** Renders the screen that stands in for the first lessons of each core topic while the app loads, by the lesson's name. */
export async function renderStillPictures(): Promise<Record<string, string>> {
  const labs = await loadLabsWithContents(LABS)
  const coreTopics = COURSE_TOPICS.filter(({ id }) => id in COVERS)
  const drawn = listFirstLessonPaths(labs, coreTopics).map(async (path) => {
    const [, lab, name = ''] = path.split('/')
    const Drawing = thumbnails.find((candidate) => candidate.lab === lab)?.Drawing
    const lesson = findByName(findById(labs, lab)?.scenarios ?? [], name)
    if (Drawing === undefined || lesson === undefined) return []
    const { scenario, recording } = await record(name)
    const opensInKeySteps = lesson.opensInKeySteps || recording.length > KEY_STEPS_MODE_THRESHOLD_STEPS
    const [first] = opensInKeySteps ? locateKeySteps(recording, scenario.beats ?? [], true) : []
    const markup = renderToStaticMarkup(
      <figure>
        <SharedSvgDefs />
        <figcaption>{scenario.title}</figcaption>
        <svg viewBox={`0 0 ${STILL_PICTURE_SIZE.width} ${STILL_PICTURE_SIZE.height}`} aria-hidden="true">
          <IsLargeThumbnailContext value={true}>
            <Drawing frame={recording.frame(first?.step ?? 0)} config={scenario.config} {...STILL_PICTURE_SIZE} />
          </IsLargeThumbnailContext>
        </svg>
        <p role="status">Loading the lesson…</p>
      </figure>,
    )
    return [[name, assertNoInlineStyles(markup, name)] as const]
  })
  return Object.fromEntries((await Promise.all(drawn)).flat())
}

/** Renders the thumbnails of the home page. Only the build calls this. */
export async function renderHomeThumbnails(): Promise<HomeThumbnails> {
  const covers = Object.entries({ ...COVERS, ...HERO_FIGURES }).map(async ([topic, { scenario, step, Drawing }]) => {
    const { recording } = await record(scenario)
    const frame = recording.frame(Math.min(step, recording.length))
    return [topic, assertNoInlineStyles(renderToStaticMarkup(<Drawing frame={frame} />), scenario)] as const
  })
  return { covers: Object.fromEntries(await Promise.all(covers)) }
}

function assertNoInlineStyles(svg: string, name: string): string {
  if (svg.includes(' style='))
    throw new Error(`The content security policy forbids the inline style in the thumbnail of ${name}`)
  return svg
}
