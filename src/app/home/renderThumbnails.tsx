import { renderToStaticMarkup } from 'react-dom/server'
import type { LectureFile } from '../../engine/lecture/lectureSchema.ts'
import { Recorder } from '../../engine/record/recorder.ts'
import { distinctItems, findById, findByName } from '../../engine/text/collections.ts'
import { COURSE_TOPICS, type CourseTopic } from '../../labs/catalog.ts'
import type { LabThumbnail, LabWithContents } from '../../labs/lab.ts'
import { LABS } from '../../labs/registry.ts'
import { CORE_TOPICS } from '../../labs/topics.ts'
import { readScenario } from '../../loading/readScenario.ts'
import { getLoadedProtocol } from '../../narration/registry.ts'
import { locateKeySteps } from '../../narration/story/keyStepClaims.ts'
import { getOrCompute } from '../../protocols/collections.ts'
import type { Size } from '../../scene/graphics/figureSpace.ts'
import { KEY_STEPS_MODE_THRESHOLD_STEPS } from '../../store/player/keySteps.ts'
import { SharedSvgDefs } from '../../ui/stage/SharedSvgDefs.tsx'
import { IsLargeThumbnailContext } from '../../ui/stage/ThumbnailParts.tsx'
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
  LESSON_THUMBNAIL_SIZE,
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

/** Renders a thumbnail for each run or page in the lectures, by URL path. A run shows its middle key step. */
export async function renderRunAndPageThumbnails(): Promise<ThumbnailsByPath> {
  const labs = await loadLabsWithContents(LABS)
  return renderThumbnails(listStopPaths(labs), labs, RUN_THUMBNAIL_SIZE)
}

/** Renders the thumbnails of each topic's main lessons, by topic ID. */
export async function renderLessonThumbnails(): Promise<Record<string, ThumbnailsByPath>> {
  const labs = await loadLabsWithContents(LABS)
  const drawn = COURSE_TOPICS.map(async (topic) => [
    topic.id,
    await renderThumbnails(listLessonPaths(topic), labs, LESSON_THUMBNAIL_SIZE),
  ])
  return Object.fromEntries(await Promise.all(drawn))
}

async function renderThumbnails(
  paths: readonly string[],
  labs: readonly LabWithContents[],
  size: Size,
): Promise<ThumbnailsByPath> {
  const drawn = distinctItems(paths).map(async (path) => {
    const svg = await renderThumbnail(path, labs, size)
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

const listLessonPaths = ({ lab, lessons }: CourseTopic): string[] => lessons.map((name) => `/${lab}/${name}`)

async function renderThumbnail(
  path: string,
  labs: readonly LabWithContents[],
  size: Size,
): Promise<string | undefined> {
  const [, lab, name = '', ...urlState] = path.split('/')
  const page = findById(findById(labs, lab)?.pages, name)
  // A comparison of two runs uses the thumbnail of the first run.
  if (page?.runs !== undefined) return renderThumbnail(page.runs[0], labs, size)
  if (page !== undefined) {
    const draw = await page.loadThumbnail?.()
    const drawing = await draw?.(urlState.join('/'), size)
    return drawing === undefined ? undefined : renderToStaticMarkup(drawing)
  }
  const thumbnail = thumbnails.find((candidate) => candidate.lab === lab)
  return thumbnail && `/public/scenarios/${name}.json` in scenarioLoaders
    ? renderRunThumbnail(thumbnail, name, size)
    : undefined
}

const runsByName = new Map<string, ReturnType<typeof runToEnd>>()

/** Most lessons appear in several pictures, which share one run. */
const record = (name: string) => getOrCompute(runsByName, name, () => runToEnd(name))

async function runToEnd(name: string) {
  const read = await readScenario((await scenarioLoaders[`/public/scenarios/${name}.json`]?.()) ?? '')
  if (!read.ok) throw new Error(`A thumbnail refers to an invalid scenario: ${name}`)
  const recorder = new Recorder(getLoadedProtocol(read.scenario.lab), read.scenario)
  recorder.advance(Number.POSITIVE_INFINITY)
  return { scenario: read.scenario, recording: recorder.recording }
}

async function renderRunThumbnail({ Drawing }: LabThumbnail, name: string, size: Size): Promise<string> {
  const { scenario, recording } = await record(name)
  const { config, beats = [] } = scenario
  const placed = locateKeySteps(recording, beats, true)
  const { step = 0, definition } = placed[placed.length >> 1] ?? {}
  return renderToStaticMarkup(
    <Drawing frame={recording.frame(step)} config={config} show={definition?.show} {...size} />,
  )
}

export const FIRST_SCENARIOS = Object.fromEntries(LABS.map(({ id, firstScenario }) => [id, firstScenario]))

const STILL_PICTURE_SIZE = { width: 360, height: 300 } as const

/** Renders the screen that stands in for the main lessons of each core topic while the app loads, by the lesson's name. */
export async function renderStillPictures(): Promise<Record<string, string>> {
  const labs = await loadLabsWithContents(LABS)
  const drawn = CORE_TOPICS.flatMap(listLessonPaths).map(async (path) => {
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
            <Drawing
              frame={recording.frame(first?.step ?? 0)}
              config={scenario.config}
              show={first?.definition.show}
              {...STILL_PICTURE_SIZE}
            />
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
