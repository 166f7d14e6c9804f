"""A small replacement for PySpark's RDD API. It runs every task in this process, and records the run for the lab."""

import sys

from . import files, shared_variables
from .conf import SparkConf
from .context import SparkContext
from .rdd import RDD
from .refusals import MissingModuleFinder, MissingName, refuse_missing_names
from .serializers import CPickleSerializer, MarshalSerializer
from .shared_variables import Accumulator, AccumulatorParam, Broadcast
from .sql import HiveContext, SQLContext
from .storagelevel import StorageLevel
from .taskcontext import TaskContext
from .whole_files import SparkFiles

__version__ = SparkContext.version

# Programs also import these classes from the modules in which PySpark defines them.
accumulators = broadcast = shared_variables
sys.modules.update({'pyspark.accumulators': accumulators, 'pyspark.broadcast': broadcast})
files.SparkFiles = SparkFiles
sys.meta_path.append(MissingModuleFinder())

_MISSING_NAMES = """BarrierTaskContext BarrierTaskInfo BasicProfiler InheritableThread Profiler RDDBarrier SparkJobInfo
SparkStageInfo StatusTracker inheritable_thread_target""".split()
Row = MissingName('pyspark.sql.Row')
__getattr__ = refuse_missing_names(__name__)

__all__ = [
    'RDD',
    'Accumulator',
    'AccumulatorParam',
    'Broadcast',
    'CPickleSerializer',
    'HiveContext',
    'MarshalSerializer',
    'SQLContext',
    'SparkConf',
    'SparkContext',
    'SparkFiles',
    'StorageLevel',
    'TaskContext',
    '__version__',
    *_MISSING_NAMES,
]
