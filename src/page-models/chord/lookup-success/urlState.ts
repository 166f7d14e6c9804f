import { createUrlCodecFromFields, urlChoiceField } from '../../../engine/text/urlCodec.ts'
import { CRASHED_NODE_PERCENTAGES } from './successCurves.ts'

/** `crashed` is the selected percentage of crashed nodes. */
export const lookupSuccessUrlCodec = createUrlCodecFromFields<{ readonly crashed: number }>({
  crashed: urlChoiceField(CRASHED_NODE_PERCENTAGES, 50),
})
