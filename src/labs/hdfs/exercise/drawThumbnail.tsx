import { solveHdfsExercise } from '../../../page-models/hdfs/write-exercise/pageResults.ts'
import { hdfsExerciseUrlCodec } from '../../../page-models/hdfs/write-exercise/settings.ts'
import { HdfsExerciseFigure } from './HdfsExerciseFigure.tsx'

export const drawHdfsExerciseThumbnail = (urlState: string) => (
  <HdfsExerciseFigure {...solveHdfsExercise(hdfsExerciseUrlCodec.read(urlState))} />
)
