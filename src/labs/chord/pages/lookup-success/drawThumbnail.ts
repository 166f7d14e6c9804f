import type { ReactNode } from 'react'
import { measureLookupSuccessCurves } from '../../../../page-models/chord/lookup-success/successCurves.ts'
import { drawChartThumbnail } from '../../../../ui/chart/drawChartThumbnail.tsx'
import type { ElementSize } from '../../../../ui/hooks/useElementSize.ts'
import { buildLookupSuccessChart } from './chart.ts'

export async function drawLookupSuccessThumbnail(size: ElementSize): Promise<ReactNode> {
  return drawChartThumbnail(buildLookupSuccessChart(await measureLookupSuccessCurves()), size)
}
