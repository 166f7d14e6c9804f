import { renderToStaticMarkup } from 'react-dom/server'
import { Recorder } from '../../engine/record/recorder.ts'
import type { LabThumbnail } from '../../labs/lab.ts'
import { LABS } from '../../labs/registry.ts'
import { TOPICS } from '../../labs/topics.ts'
import { readScenario } from '../../protocols/readScenario.ts'
import { getLoadedProtocol } from '../../protocols/registry.ts'
import { locateKeySteps } from '../../scene/beats.ts'
import { lectures, pathOf, type Stop } from '../lecture/lectures.ts'
import { MAX_THUMBNAILS, pickerSections } from '../pickerSections.ts'
import { chordCover } from './covers/chordCover.tsx'
import type { Cover } from './covers/cover.ts'
import { hdfsCover } from './covers/hdfsCover.tsx'
import { mapReduceCover } from './covers/mapReduceCover.tsx'
import { mesosCover } from './covers/mesosCover.tsx'
import { quorumCover } from './covers/quorumCover.tsx'
import { START_SCENARIO } from './entries.ts'
import { type HomePictures, STOP_PICTURE, type StopPicture } from './pictures.ts'

type Pictured = Pick<Stop, 'place'>

/** The cover of each core topic, by topic ID. */
const COVERS: Readonly<Record<string, Cover>> = {
  chord: chordCover,
  quorum: quorumCover,
  mesos: mesosCover,
  mapreduce: mapReduceCover,
  hdfs: hdfsCover,
}

const thumbnails = Object.values(
  import.meta.glob<LabThumbnail>('../../labs/*/*Thumbnail.tsx', { eager: true, import: 'thumbnail' }),
)

const texts = import.meta.glob<string>('/public/scenarios/*.json', { query: '?raw', import: 'default' })

/**
 * Renders thumbnails for the lecture stops and the first lessons of each topic, keyed by path. A run's thumbnail shows
 * its middle key step.
 */
export async function drawStops(): Promise<Record<string, StopPicture>> {
  const all = [...lectures.flatMap(({ stops }) => stops), ...(await firstLessons())]
  const drawn = [...new Map(all.map((stop) => [pathOf(stop), stop]))].map(async ([path, stop]) => {
    const { lab, name } = await pictured(stop)
    const thumbnail = thumbnails.find((one) => one.lab === lab)
    const isRun = `/public/scenarios/${name}.json` in texts
    return [path, thumbnail && isRun ? await drawStop(thumbnail, name) : await pageOf(stop)] as const
  })
  return Object.fromEntries((await Promise.all(drawn)).flatMap(([path, one]) => (one ? [[path, one]] : [])))
}

/** Returns the entries that the scenario picker shows with a thumbnail. */
async function firstLessons(): Promise<Pictured[]> {
  const listed = await Promise.all(LABS.map(async (lab) => ({ ...lab, ...(await lab.loadContents()) })))
  return TOPICS.flatMap((topic) => {
    const lab = listed.find(({ id }) => id === topic.lab)
    const entries = (lab && pickerSections(lab, topic)[0]?.entries) ?? []
    return entries.slice(0, MAX_THUMBNAILS).map(({ name }) => ({ place: { lab: topic.lab, name } }))
  })
}

/** A comparison of two runs uses the thumbnail of the first run. */
async function pictured({ place }: Pictured): Promise<Stop['place']> {
  const [, lab, name] = (await entryOf(place))?.runs?.[0].split('/') ?? []
  return lab && name ? { lab, name } : place
}

async function entryOf({ lab, name }: Stop['place']) {
  const contents = await LABS.find(({ id }) => id === lab)?.loadContents()
  return contents?.pages.find(({ id }) => id === name)
}

async function pageOf({ place }: Pictured): Promise<StopPicture | undefined> {
  const page = await (await entryOf(place))?.loadKeySteps?.()
  const beats = page?.beats.filter(({ rest }) => rest.startsWith(place.rest ?? ''))
  const middle = beats?.[beats.length >> 1]
  if (page === undefined || beats === undefined || middle === undefined) return undefined
  const drawing = renderToStaticMarkup(await page.draw(middle.rest, STOP_PICTURE))
  return {
    svg: withoutStyles(drawing, place.name),
    beats: beats.length,
    pageKeySteps: beats,
  }
}

/** Runs a built-in scenario to its end. */
async function record(name: string) {
  const read = await readScenario((await texts[`/public/scenarios/${name}.json`]?.()) ?? '')
  if (!read.ok) throw new Error(`A thumbnail refers to an invalid scenario: ${name}`)
  const recorder = new Recorder(getLoadedProtocol(read.scenario.lab), read.scenario)
  recorder.advance(Number.POSITIVE_INFINITY)
  return { scenario: read.scenario, recording: recorder.recording }
}

async function drawStop({ Drawing }: LabThumbnail, name: string): Promise<StopPicture> {
  const { scenario, recording } = await record(name)
  const { config, beats = [] } = scenario
  const placed = locateKeySteps(recording, beats, true)
  const frame = recording.frame(placed[placed.length >> 1]?.step ?? 0)
  const svg = withoutStyles(renderToStaticMarkup(<Drawing frame={frame} config={config} {...STOP_PICTURE} />), name)
  return { svg, beats: placed.length }
}

/** Renders the thumbnails of the home page. Only the build calls this. */
export async function drawPictures(): Promise<HomePictures> {
  const covers = Object.entries(COVERS).map(async ([topic, { scenario, step, Drawing }]) => {
    const { recording } = await record(scenario)
    const frame = recording.frame(Math.min(step, recording.length))
    return [topic, withoutStyles(renderToStaticMarkup(<Drawing frame={frame} />), scenario)] as const
  })
  return {
    covers: Object.fromEntries(await Promise.all(covers)),
    startSteps: (await record(START_SCENARIO)).recording.length,
  }
}

function withoutStyles(svg: string, name: string): string {
  if (svg.includes(' style='))
    throw new Error(`The content security policy forbids the inline style in the thumbnail of ${name}`)
  return svg
}
