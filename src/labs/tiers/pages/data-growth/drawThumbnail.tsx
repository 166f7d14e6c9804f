import type { ReactNode } from 'react'
import { dataGrowthUrlCodec } from '../../../../page-models/tiers/data-growth/urlState.ts'
import { drawChartThumbnail } from '../../../../ui/chart/drawChartThumbnail.tsx'
import type { ElementSize } from '../../../../ui/hooks/useElementSize.ts'
import { buildDataGrowthChart } from './chart.ts'

export function drawDataGrowthThumbnail(urlState: string, size: ElementSize): ReactNode {
  return drawChartThumbnail(buildDataGrowthChart(dataGrowthUrlCodec.read(urlState)), size)
}
