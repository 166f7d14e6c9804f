import { renderToStaticMarkup } from 'react-dom/server'
import { Recorder } from '../../engine/record/recorder.ts'
import type { Thumbnail } from '../../labs/lab.ts'
import { labs } from '../../labs/registry.ts'
import { readScenario } from '../../protocols/readScenario.ts'
import { protocolOf } from '../../protocols/registry.ts'
import { placeBeats } from '../../scene/beats.ts'
import { lectures, pathOf, type Stop } from '../lecture/lectures.ts'
import { type Picture, STOP_PICTURE, type StopPicture } from './pictures.ts'
import { STACK, WHOLE_STACK } from './stack.ts'

const thumbnails = Object.values(
  import.meta.glob<Thumbnail>('../../labs/*/*Thumbnail.tsx', { eager: true, import: 'thumbnail' }),
)

const texts = import.meta.glob<string>('/public/scenarios/*.json', { query: '?raw', import: 'default' })

/** The step after the shown one decides what stands out in it; routine may lie between them. */
const STEPS_BEYOND = 100

/** Draws the stops of the lectures by their addresses: runs at the beat in their middle, and what there is of pages. */
export async function drawStops(): Promise<Record<string, StopPicture>> {
  const drawn = lectures.flatMap(({ stops }) =>
    stops.map(async (stop) => {
      const { lab, name } = await pictured(stop)
      const thumbnail = thumbnails.find((one) => one.lab === lab)
      const text = await texts[`/public/scenarios/${name}.json`]?.()
      const picture = thumbnail && name && text ? await drawStop(thumbnail, name, text) : await pageOf(stop)
      return [pathOf(stop), picture] as const
    }),
  )
  return Object.fromEntries((await Promise.all(drawn)).flatMap(([path, one]) => (one ? [[path, one]] : [])))
}

/** Two runs side by side have the picture of the first. */
async function pictured({ place }: Stop): Promise<Stop['place']> {
  const [, lab, name] = (await entryOf(place))?.runs?.[0].split('/') ?? []
  return lab && name ? { lab, name } : place
}

async function entryOf({ lab, name }: Stop['place']) {
  const contents = await labs.find(({ id }) => id === lab)?.loadContents()
  return contents?.pages.find(({ id }) => id === name)
}

async function pageOf({ place }: Stop): Promise<StopPicture | undefined> {
  const page = await (await entryOf(place))?.loadBeats?.()
  const beats = page?.beats.filter(({ rest }) => rest.startsWith(place.rest ?? ''))
  const middle = beats?.[beats.length >> 1]
  if (page === undefined || beats === undefined || middle === undefined) return undefined
  const drawing = renderToStaticMarkup(await page.draw(middle.rest, STOP_PICTURE))
  return {
    svg: withoutStyles(drawing, place.name),
    beats: beats.length,
    ofPage: beats,
  }
}

async function drawStop({ lab, Drawing }: Thumbnail, name: string, text: string): Promise<StopPicture> {
  const read = await readScenario(text)
  if (!read.ok) throw new Error(`The lecture refers to an invalid scenario: ${name}`)
  const { config, beats = [] } = read.scenario
  const recorder = new Recorder(protocolOf(lab), read.scenario)
  recorder.advance(Number.POSITIVE_INFINITY)
  const { recording } = recorder
  const placed = placeBeats(recording, beats, true)
  const frame = recording.frame(placed[placed.length >> 1]?.step ?? 0)
  const svg = withoutStyles(
    renderToStaticMarkup(<Drawing frame={frame} config={config} {...STOP_PICTURE} />),
    name,
  )
  return { svg, beats: placed.length }
}

/** Draws the picture of each lab from a run of one of its scenarios. Only the build calls this. */
export async function drawPictures(): Promise<Record<string, Picture>> {
  const drawn = thumbnails.map(async (thumbnail) => [thumbnail.lab, await draw(thumbnail)] as const)
  return Object.fromEntries(await Promise.all(drawn))
}

async function draw({ lab, scenario: name, step, Drawing, machines }: Thumbnail): Promise<Picture> {
  const size = [...STACK.flatMap(({ labs }) => labs), WHOLE_STACK].find((place) => place.lab === lab)?.picture
  const read = await readScenario((await texts[`/public/scenarios/${name}.json`]?.()) ?? '')
  if (size === undefined || !read.ok)
    throw new Error(`The home page has no card or no valid scenario for the lab ${lab}`)
  const recorder = new Recorder(protocolOf(lab), read.scenario)
  recorder.advance(step + STEPS_BEYOND)
  const frame = recorder.recording.frame(Math.min(step, recorder.recording.length))
  const svg = renderToStaticMarkup(<Drawing frame={frame} config={read.scenario.config} {...size} />)
  return {
    svg: withoutStyles(svg, lab),
    machines: machines(frame).map((address) => ({
      name: String(address),
      up: frame.status(address) === 'up',
    })),
  }
}

function withoutStyles(svg: string, name: string): string {
  if (svg.includes(' style='))
    throw new Error(`The content security policy forbids the inline style in the thumbnail of ${name}`)
  return svg
}
