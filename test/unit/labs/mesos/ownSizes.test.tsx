import { act, renderHook } from '@testing-library/react'
import { afterEach, expect, test } from 'vitest'
import { useMesosDesignState } from '../../../../src/labs/mesos/pages/design/useMesosDesignState.ts'
import { useCurrentLectureStopStore as stop } from '../../../../src/store/presentedStop.ts'

afterEach(() => stop.setState(stop.getInitialState()))

test.each([
  ['a counterexample is carried into the next stop', 'hadoop=1x5&pregel=1x2', { cpus: 1, mem_gb: 5 }],
  ['fair sizes give way to the sizes of the next stop', 'hadoop=1x1', { cpus: 1, mem_gb: 2 }],
])('%s', (_, sizes, hadoop) => {
  stop.setState({ task: { at: '', claim: 'Find unfair sizes.' } })
  const { result, rerender } = renderHook((urlState) => useMesosDesignState({ urlState, saveUrlState() {} }), {
    initialProps: `figure=fairness&rule=sum&${sizes}`,
  })
  act(() => stop.setState({ task: undefined, isStudying: true, fixedToggles: { ownSizes: true } }))
  rerender('figure=fairness&rule=drf&hadoop=1x2')
  expect(result.current[0]).toMatchObject({ rule: 'drf', hadoop })
  act(() => stop.setState({ fixedToggles: undefined }))
  expect(result.current[0].hadoop).toEqual({ cpus: 1, mem_gb: 2 })
})
