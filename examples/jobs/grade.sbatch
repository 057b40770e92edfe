#!/bin/bash
# The grading of a class as a Slurm job array. Submit it from the class's folder with
# `sbatch grade.sbatch`. When it has finished, the ordinary run uses its verdicts:
#
#	faultline class .
#
# If a task fails, that run judges what is missing.
#SBATCH --job-name=faultline-grade
#SBATCH --array=1-8
#SBATCH --cpus-per-task=1
#SBATCH --mem-per-cpu=2G
#SBATCH --time=04:00:00
#SBATCH --requeue
#SBATCH --output=grade-%a.log
#SBATCH --open-mode=append
set -eu
export GOMAXPROCS=$SLURM_CPUS_PER_TASK
exec faultline class . --shard auto/8
