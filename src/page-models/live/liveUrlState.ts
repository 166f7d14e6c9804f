import { createUrlCodecFromFields, type UrlCodec, type UrlField, urlChoiceField } from '../../engine/text/urlCodec.ts'
import { availableSliderStops, type LiveSettings, type LiveSlider, type LiveTopic } from './liveTopic.ts'

/** The position of each slider, and the seed. */
export type LiveUrlState = LiveSettings & { readonly seed: number }

const SEED_FIELD: UrlField<number> = {
  default: 1,
  parse: (text) => (/^\d{1,9}$/.test(text) ? Number(text) : undefined),
}

function sliderField(slider: LiveSlider, earlier: LiveSettings): UrlField<number> {
  const stops = availableSliderStops(slider, earlier)
  return urlChoiceField(stops, Math.min(slider.initial, Math.max(...stops)))
}

export const liveSliderUrlFields = ({ sliders }: LiveTopic) =>
  Object.fromEntries(sliders.map((slider) => [slider.name, (earlier: LiveSettings) => sliderField(slider, earlier)]))

export function createLiveUrlCodec(topic: LiveTopic): UrlCodec<LiveUrlState> {
  return createUrlCodecFromFields<LiveUrlState>({ ...liveSliderUrlFields(topic), seed: SEED_FIELD })
}
