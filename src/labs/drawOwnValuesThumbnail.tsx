import type { ReactNode } from 'react'
import { loadOwnValuesForm } from '../problems/ownValuesForm.ts'
import type { OwnValuesPage } from '../problems/ownValuesPages.ts'
import { ProblemFigureView } from './ProblemFigureView.tsx'

/** The thumbnail of a problem with own values is the figure of its solution. */
export async function loadOwnValuesThumbnailDrawer(page: OwnValuesPage): Promise<(urlState: string) => ReactNode> {
  const form = await loadOwnValuesForm(page)
  return (urlState) => {
    const { problem } = form.solve(form.codec.read(urlState))
    return problem && <ProblemFigureView figure={problem.draw(problem.parts.map(({ expected }) => expected))} />
  }
}
