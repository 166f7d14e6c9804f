import { useView } from '../../../store/view.ts'
import { FollowableWords } from '../follow-word/FollowableWords.tsx'
import type { JobFrameLayout } from '../layout/jobFrameLayout.ts'
import { layOutTaskTextRow } from '../layout/text/boxText.ts'
import ink from './textStyles.module.css'

/** Draws a small job on a phone, with one row of text for each task in the visible section. */
export function TaskTextRows({ drawing: { tiles, layout, viewModel } }: { drawing: JobFrameLayout }) {
  const follow = useView((view) => view.followWord)
  const { part, fontSizes } = layout
  const [grid, tasks, letter] =
    part === 'map' ? [tiles?.maps, viewModel.maps, 'm'] : [tiles?.reduces, viewModel.reduces, 'r']
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: the rail has the words as buttons, and a field that finds one
    <g onClick={(event) => follow((event.target as Element).closest<SVGElement>('[data-key]')?.dataset.key)}>
      {tasks.map(({ index, status }) => {
        const box = grid?.boxOf(index)
        if (box === undefined) return null
        return (
          <g key={index} data-task={`${letter}${index}`} data-standing={status}>
            <text className={ink.strong} x={box.x} y={box.y + fontSizes.mono * 1.17} fontSize={fontSizes.mono}>
              {letter}
              {index}
            </text>
            <FollowableWords
              words={layOutTaskTextRow(viewModel, index, box, layout)}
              tone={ink.data ?? ''}
              size={fontSizes.mono}
            />
          </g>
        )
      })}
    </g>
  )
}
