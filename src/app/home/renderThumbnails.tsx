import { renderToStaticMarkup } from 'react-dom/server'
import { Recorder } from '../../engine/record/recorder.ts'
import type { LabThumbnail } from '../../labs/lab.ts'
import { LABS } from '../../labs/registry.ts'
import { TOPICS } from '../../labs/topics.ts'
import { readScenario } from '../../protocols/readScenario.ts'
import { getLoadedProtocol } from '../../protocols/registry.ts'
import { locateKeySteps } from '../../scene/keyStepClaims.ts'
import { buildScenarioPickerSections, MAX_THUMBNAILS } from '../header/pickerSections.ts'
import { formatLectureItemPath, type LectureItemSpec, lectures } from '../lecture/lectures.ts'
import { chordTopicThumbnail } from './covers/chordCover.tsx'
import { hdfsTopicThumbnail } from './covers/hdfsCover.tsx'
import { mapReduceTopicThumbnail } from './covers/mapReduceCover.tsx'
import { mesosTopicThumbnail } from './covers/mesosCover.tsx'
import { quorumTopicThumbnail } from './covers/quorumCover.tsx'
import type { TopicThumbnail } from './covers/topicCover.ts'
import { HOME_PAGE_SCENARIO } from './homeContent.ts'
import { type HomeThumbnails, LECTURE_ITEM_THUMBNAIL_SIZE, type LectureItemThumbnail } from './thumbnailData.ts'

type ThumbnailTarget = Pick<LectureItemSpec, 'place'>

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

const scenarioLoaders = import.meta.glob<string>('/public/scenarios/*.json', { query: '?raw', import: 'default' })

/**
 * Renders a thumbnail for each run or page in the lectures, and for the first lessons of each topic. The result is
 * keyed by URL path. The thumbnail of a run shows its middle key step.
 */
export async function renderLectureItemThumbnails(): Promise<Record<string, LectureItemThumbnail>> {
  const all = [...lectures.flatMap(({ stops }) => stops), ...(await firstLessons())]
  const drawn = [...new Map(all.map((stop) => [formatLectureItemPath(stop), stop]))].map(async ([path, stop]) => {
    const { lab, name } = await resolveThumbnailRoute(stop)
    const thumbnail = thumbnails.find((thumbnail) => thumbnail.lab === lab)
    const isRun = `/public/scenarios/${name}.json` in scenarioLoaders
    return [
      path,
      thumbnail && isRun ? await renderRunThumbnail(thumbnail, name) : await renderPageThumbnail(stop),
    ] as const
  })
  return Object.fromEntries((await Promise.all(drawn)).flatMap(([path, one]) => (one ? [[path, one]] : [])))
}

/** Returns the entries that the scenario picker shows with a thumbnail. */
async function firstLessons(): Promise<ThumbnailTarget[]> {
  const listed = await Promise.all(LABS.map(async (lab) => ({ ...lab, ...(await lab.loadContents()) })))
  return TOPICS.flatMap((topic) => {
    const lab = listed.find(({ id }) => id === topic.lab)
    const entries = (lab && buildScenarioPickerSections(lab, topic)[0]?.entries) ?? []
    return entries.slice(0, MAX_THUMBNAILS).map(({ name }) => ({ place: { lab: topic.lab, name } }))
  })
}

/** A comparison of two runs uses the thumbnail of the first run. */
async function resolveThumbnailRoute({ place }: ThumbnailTarget): Promise<LectureItemSpec['place']> {
  const [, lab, name] = (await findPageEntry(place))?.runs?.[0].split('/') ?? []
  return lab && name ? { lab, name } : place
}

async function findPageEntry({ lab, name }: LectureItemSpec['place']) {
  const contents = await LABS.find(({ id }) => id === lab)?.loadContents()
  return contents?.pages.find(({ id }) => id === name)
}

async function renderPageThumbnail({ place }: ThumbnailTarget): Promise<LectureItemThumbnail | undefined> {
  const page = await (await findPageEntry(place))?.loadKeySteps?.()
  const beats = page?.beats.filter(({ rest }) => rest.startsWith(place.rest ?? ''))
  const middle = beats?.[beats.length >> 1]
  if (page === undefined || beats === undefined || middle === undefined) return undefined
  const drawing = renderToStaticMarkup(await page.draw(middle.rest, LECTURE_ITEM_THUMBNAIL_SIZE))
  return { svg: assertNoInlineStyles(drawing, place.name), beats: beats.length, pageKeySteps: beats }
}

/** Runs a built-in scenario to its end. */
async function record(name: string) {
  const read = await readScenario((await scenarioLoaders[`/public/scenarios/${name}.json`]?.()) ?? '')
  if (!read.ok) throw new Error(`A thumbnail refers to an invalid scenario: ${name}`)
  const recorder = new Recorder(getLoadedProtocol(read.scenario.lab), read.scenario)
  recorder.advance(Number.POSITIVE_INFINITY)
  return { scenario: read.scenario, recording: recorder.recording }
}

async function renderRunThumbnail({ Drawing }: LabThumbnail, name: string): Promise<LectureItemThumbnail> {
  const { scenario, recording } = await record(name)
  const { config, beats = [] } = scenario
  const placed = locateKeySteps(recording, beats, true)
  const frame = recording.frame(placed[placed.length >> 1]?.step ?? 0)
  const svg = assertNoInlineStyles(
    renderToStaticMarkup(<Drawing frame={frame} config={config} {...LECTURE_ITEM_THUMBNAIL_SIZE} />),
    name,
  )
  return { svg, beats: placed.length }
}

/** Renders the thumbnails of the home page. Only the build calls this. */
export async function renderHomeThumbnails(): Promise<HomeThumbnails> {
  const covers = Object.entries(COVERS).map(async ([topic, { scenario, step, Drawing }]) => {
    const { recording } = await record(scenario)
    const frame = recording.frame(Math.min(step, recording.length))
    return [topic, assertNoInlineStyles(renderToStaticMarkup(<Drawing frame={frame} />), scenario)] as const
  })
  return {
    covers: Object.fromEntries(await Promise.all(covers)),
    startSteps: (await record(HOME_PAGE_SCENARIO)).recording.length,
  }
}

function assertNoInlineStyles(svg: string, name: string): string {
  if (svg.includes(' style='))
    throw new Error(`The content security policy forbids the inline style in the thumbnail of ${name}`)
  return svg
}
