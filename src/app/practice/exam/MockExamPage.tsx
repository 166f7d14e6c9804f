import { useEffect, useMemo, useState } from 'react'
import {
  formatMockExamPath,
  generateMockExam,
  type MockExamPlan,
  type MockExamProblem,
  parseMockExamPlan,
  splitExamPosition,
} from '../../../problems/mockExam.ts'
import { PROBLEM_TYPES } from '../../../problems/problemTypes.ts'
import { MockExamSetup } from './MockExamSetup.tsx'
import { MockExamView } from './MockExamView.tsx'

/** The exam that `link`, the URL after `#/practice/exam/`, names. Without a valid link, the form that creates one. */
export function MockExamPage({ link }: { link: string }) {
  const { planText, position } = splitExamPosition(link)
  const plan = useMemo(() => parseMockExamPlan(planText, PROBLEM_TYPES), [planText])
  return plan.ok ? (
    <MockExamLoader key={planText} plan={plan.value} position={position} />
  ) : (
    <MockExamSetup error={link && plan.error} />
  )
}

function MockExamLoader({ plan, position }: { plan: MockExamPlan; position: number | undefined }) {
  const [problems, setProblems] = useState<MockExamProblem[] | 'failed'>()
  useEffect(() => void generateMockExam(plan).then(setProblems, () => setProblems('failed')), [plan])
  if (problems === 'failed') return <MockExamSetup error="Check your connection, then reload the page." />
  return problems && <MockExamView path={formatMockExamPath(plan)} problems={problems} position={position} />
}
