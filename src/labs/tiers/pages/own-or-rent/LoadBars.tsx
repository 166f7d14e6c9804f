import type { ReactNode } from 'react'
import { computeCapacityCosts } from '../../../../page-models/tiers/own-or-rent/costs.ts'
import { LOAD_CHART_MAX_MACHINES, type LoadProfile } from '../../../../page-models/tiers/own-or-rent/loadProfiles.ts'
import { ownOrRentUrlCodec } from '../../../../page-models/tiers/own-or-rent/urlState.ts'
import { patternTileAttributes } from '../../../../ui/dom/patternTile.ts'
import type { ElementSize } from '../../../../ui/hooks/useElementSize.ts'

interface MachineDemandBarsProps {
  load: LoadProfile
  owned: number
  marked?: number
  size: ElementSize
}

/**
 * Draws the demand in each time slot as a bar, and the number of owned machines as a horizontal line. The hatched area
 * below the line is idle capacity, and the red bars above the line are rejected requests.
 */
export function MachineDemandBars({ load, owned, marked, size: { width, height } }: MachineDemandBarsProps) {
  const band = width / load.length
  const y = (machines: number) => height * (1 - machines / LOAD_CHART_MAX_MACHINES)
  return (
    <g>
      <pattern id="hatch-idle" {...patternTileAttributes(9)} patternTransform="rotate(45)">
        <rect width="9" height="9" fill="var(--page)" />
        <rect width="1.3" height="9" fill="var(--band-b)" />
      </pattern>
      <rect y={y(owned)} width={width} height={height - y(owned)} fill="url(#hatch-idle)" />
      {load.map((need, slot) => {
        const served = y(Math.min(need, owned))
        const column = { x: slot * band + 1, width: Math.max(0, band - 2) }
        return (
          <g key={slot}>
            <rect
              {...column}
              y={served}
              height={height - served}
              fill={slot === marked ? 'var(--chg)' : 'var(--cat-1)'}
            />
            {need > owned && (
              <rect {...column} y={y(need)} height={served - y(need)} fill="url(#hatch-fail)" stroke="var(--fail)" />
            )}
          </g>
        )
      })}
      <path d={`M0 ${height}H${width}`} stroke="var(--ink-3)" />
      <path d={`M0 ${y(owned)}H${width}`} stroke="var(--ink)" strokeWidth="3" />
    </g>
  )
}

export function drawOwnOrRentThumbnail(rest: string, { width, height }: ElementSize): ReactNode {
  const settings = ownOrRentUrlCodec.read(rest)
  return (
    <g transform="translate(16 16)">
      <MachineDemandBars
        load={settings.load}
        owned={computeCapacityCosts(settings).owned}
        size={{ width: width - 32, height: height - 32 }}
      />
    </g>
  )
}
