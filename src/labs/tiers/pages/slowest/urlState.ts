import { createUrlCodecFromFields, urlChoiceField } from '../../../../engine/text/urlCodec.ts'

export const FAN_OUT_SLIDER_VALUES: readonly number[] = [1, 2, 5, 10, 20, 50, 100, 200]

/** The example from Dean and Barroso 2013, "The Tail at Scale". */
const DEFAULT_FAN_OUT = 100

export const slowestServerUrlCodec = createUrlCodecFromFields<{ readonly fanOut: number }>({
  fanOut: urlChoiceField(FAN_OUT_SLIDER_VALUES, DEFAULT_FAN_OUT, { urlName: 'k' }),
})
